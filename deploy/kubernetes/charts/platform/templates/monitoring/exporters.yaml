{{- if include "platform.runs" (list $ "kube-state-metrics") }}
{{ include "platform.object" (list $ "kube-state-metrics" "apps/v1/Deployment") }}
spec:
  selector: { matchLabels: {{ include "platform.label" "kube-state-metrics" }} }
  template:
    {{- include "platform.pod" (list $ "kube-state-metrics") | nindent 4 }}
      containers:
        {{- include "platform.container" (list $ "kube-state-metrics") | nindent 8 }}
          args: [--namespaces={{ .Values.namespace }}, "--resources=pods,persistentvolumeclaims,deployments,statefulsets,cronjobs"]
          ports: [{ name: http, containerPort: 8080 }]
          readinessProbe: { httpGet: { path: /healthz, port: http } }
{{- end }}
{{- if include "platform.runs" (list $ "node-exporter") }}
{{- /* It listens on the node, where the usual port 9100 belongs to the cluster's own exporter. */}}
{{ include "platform.object" (list $ "node-exporter" "apps/v1/DaemonSet") }}
spec:
  selector: { matchLabels: {{ include "platform.label" "node-exporter" }} }
  template:
    {{- include "platform.pod" (list $ "node-exporter") | nindent 4 }}
      hostNetwork: true
      hostPID: true
      tolerations: [{ operator: Exists }]
      containers:
        {{- include "platform.container" (list $ "node-exporter") | nindent 8 }}
          args: [--path.rootfs=/host, "--web.listen-address=[$(NODE)]:29100"]
          env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }]
          ports: [{ name: http, containerPort: 29100 }]
          volumeMounts: [{ name: host, mountPath: /host, readOnly: true, mountPropagation: HostToContainer }]
      volumes: [{ name: host, hostPath: { path: / } }]
{{- end }}
