{{- define "platform.redisContainer" -}}
env:
  - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
  - { name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: mesh-secrets, key: cache-password } } }
volumeMounts: [{ name: data, mountPath: /data }, { name: files, mountPath: /files }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
ports: [{ containerPort: {{ . }} }]
{{- end }}
{{- if not (.Values.external).cache }}
{{- $files := (.Files.Glob "files/{redis.sh,haproxy.cfg}").AsConfig }}
{{ include "platform.object" (list $ "redis" "v1/ConfigMap") }}
data: {{- $files | nindent 2 }}
{{ include "platform.object" (list $ "redis" "v1/Service" "redis-master") }}
spec:
  selector: {{ include "platform.label" "redis" }}
  ports: [{ name: redis, port: 6379, targetPort: 6380 }]
{{- include "platform.addresses" (list $ "redis" 3 "[{ name: redis, port: 6379 }, { name: sentinel, port: 26379 }]") }}
{{ include "platform.workload" (list $ "redis" 3 $files) }}
          command: [sh, /files/redis.sh, server]
          readinessProbe: { exec: { command: [redis-cli, -e, --tls, --cacert, /trust/ca.crt, ping] }, timeoutSeconds: 5 }
          {{- include "platform.redisContainer" 6379 | nindent 10 }}
        {{- include "platform.container" (list $ "sentinel" "redis") | nindent 8 }}
          command: [sh, /files/redis.sh, sentinel]
          readinessProbe: { exec: { command: [redis-cli, -e, --tls, --cacert, /trust/ca.crt, -p, "26379", ping] }, timeoutSeconds: 5 }
          {{- include "platform.redisContainer" 26379 | nindent 10 }}
        {{- include "platform.container" (list $ "haproxy") | nindent 8 }}
          command: [haproxy, -W, -db, -f, /files/haproxy.cfg]
          readinessProbe: { httpGet: { path: /, port: 6381 } }
          {{- include "platform.redisContainer" 6380 | nindent 10 }}
      volumes:
        - { name: files, configMap: { name: redis } }
        - { name: trust, secret: { secretName: redis-tls } }
        - { name: tmp, emptyDir: {} }
  minReadySeconds: 20
{{- end }}
