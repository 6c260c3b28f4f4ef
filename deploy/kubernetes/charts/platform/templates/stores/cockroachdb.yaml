{{- if .Values.database.replicas }}
{{- $domain := printf "cockroachdb-headless.%s.svc.%s" .Values.namespace .Values.database.clusterDomain }}
{{ include "platform.object" (list $ "cockroachdb" "v1/Service" "cockroachdb-public") }}
spec:
  selector: {{ include "platform.label" "cockroachdb" }}
  ports: [{ name: sql, port: 26257 }, { name: http, port: 8080 }]
{{ include "platform.workload" (list $ "cockroachdb" .Values.database.replicas) }}
          command:
            - /cockroach/cockroach
            {{- /* Only start-single-node is exempt from the licence's throttling. Both commands open each other's stores. */}}
            {{- if include "platform.cockroachAlone" . }}
            - start-single-node
            {{- else }}
            - start
            {{- range until 3 }}
            - --join=cockroachdb-{{ . }}.{{ $domain }}
            {{- end }}
            {{- range .Values.database.join }}
            - --join={{ . }}
            {{- end }}
            {{- end }}
            - --certs-dir=/trust
            - --store=/data
            - --advertise-addr=$(POD).{{ $domain }}
            - --locality={{ .Values.database.locality }}
            - --cache=25%
            - --max-sql-memory=25%
            - --logtostderr=INFO
          env: [{ name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
          {{- with .Values.backups.credentials }}
          envFrom: [{ secretRef: { name: {{ quote . }} } }]
          {{- end }}
          ports: [{ name: sql, containerPort: 26257 }, { name: http, containerPort: 8080 }]
          livenessProbe: { httpGet: { scheme: HTTPS, path: /health, port: http }, initialDelaySeconds: 30, periodSeconds: 30, timeoutSeconds: 5 }
          readinessProbe: { httpGet: { scheme: HTTPS, path: "/health?ready=1", port: http }, periodSeconds: 2, failureThreshold: 2, timeoutSeconds: 2 }
          volumeMounts: [{ name: data, mountPath: /data }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
      terminationGracePeriodSeconds: 300
      volumes:
        - { name: tmp, emptyDir: {} }
        {{- include "platform.cockroachTrust" (list "trust" "cockroachdb-tls" "node") | nindent 8 }}
{{- if .Values.database.initialise }}
{{- /* No hook: Helm would run that when the nodes are ready, and they are not before it has run. A job cannot be changed, so each has another name. */}}
{{- $pod := include "platform.cockroachInitPod" (list $ "init" true) }}
{{ include "platform.object" (list $ "ops" "batch/v1/Job" (print "cockroachdb-init-" (print $pod .Release.Revision | sha256sum | trunc 8))) }}
spec:
  backoffLimit: 20
  template: {{- $pod | nindent 4 }}
{{- end }}
{{- if not (include "platform.cockroachAlone" .) }}
{{- /* Sets a licence that was added or renewed since. Under Argo CD, the revision never changes, so the init job does not run again. */}}
{{ include "platform.object" (list $ "ops" "batch/v1/CronJob" "database-licence") }}
spec:
  schedule: "10 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 600
      template: {{- include "platform.cockroachInitPod" (list $ "licence" false) | nindent 8 }}
{{- end }}
{{- end }}
