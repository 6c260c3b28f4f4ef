{{- if include "platform.storesBackups" . }}
{{- /* SeaweedFS, as an S3 store. Only that port is open to other pods. Kubernetes makes the claim, so no uninstall or prune deletes it. */}}
{{ include "platform.service" (list $ "backup-store" 8333) }}
{{ include "platform.workload" (list $ "backup-store" 1) }}
          command: {{- list "sh" "-c" (.Files.Get "files/backup-store.sh") | toYaml | nindent 12 }}
          env:
            - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: AWS_ACCESS_KEY_ID, value: backups }
            - { name: AWS_SECRET_ACCESS_KEY, valueFrom: { secretKeyRef: { name: backup-store, key: password } } }
          ports: [{ name: http, containerPort: 8333 }]
          startupProbe:
            exec: { command: [sh, -c, {{ .Files.Get "files/backup-bucket.sh" | quote }}] }
            timeoutSeconds: 20
            failureThreshold: 60
          readinessProbe: { httpGet: { path: /healthz, port: http } }
          volumeMounts: [{ name: data, mountPath: /data }, { name: tmp, mountPath: /tmp }]
      volumes: [{ name: tmp, emptyDir: {} }]
{{- end }}
