{{- if include "platform.runs" (list $ "kube-state-metrics") }}
{{ include "platform.workload" (list $ "kube-state-metrics" "Deployment") }}
          args: [--namespaces={{ .Values.namespace }}, "--resources=pods,persistentvolumeclaims,deployments,statefulsets,cronjobs"]
          ports: [{ name: http, containerPort: 8080 }]
          readinessProbe: { httpGet: { path: /healthz, port: http } }
{{- end }}
{{- if include "platform.runs" (list $ "node-exporter") }}
{{- /* It listens on the node, where the usual port 9100 belongs to the cluster's own exporter. */}}
{{ include "platform.workload" (list $ "node-exporter" "DaemonSet") }}
          args: [--path.rootfs=/host, "--web.listen-address=[$(NODE)]:29100"]
          env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }]
          ports: [{ name: http, containerPort: 29100 }]
          volumeMounts: [{ name: host, mountPath: /host, readOnly: true, mountPropagation: HostToContainer }]
      hostNetwork: true
      hostPID: true
      tolerations: [{ operator: Exists }]
      volumes: [{ name: host, hostPath: { path: / } }]
{{- end }}
