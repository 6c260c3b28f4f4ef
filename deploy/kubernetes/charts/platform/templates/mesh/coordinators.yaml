{{- /* Raft knows a member by its address. */}}
{{- $ports := "[{ name: http, port: 8080 }, { name: grpc, port: 9090 }, { name: raft, port: 7946 }, { name: gossip, port: 7946, protocol: UDP }]" }}
{{- include "platform.addresses" (list $ "mesh-coordinator" .Values.coordinators $ports) }}
{{ include "platform.object" (list $ "mesh-coordinator" "v1/ConfigMap" "mesh-settings") }}
data:
  {{- $settings := deepCopy .Values.settings }}
  {{- range $name, $port := dict "Grafana" 3000 "Prometheus" 9090 "AlertManager" 9093 }}
  {{- if include "platform.runs" (list $ (lower $name)) }}
  {{- $_ := set $settings (print "Monitoring__" $name) (printf "http://%s.%s:%d" (lower $name) $.Values.monitoringNamespace $port) }}
  {{- end }}
  {{- end }}
  {{- range $name, $value := $settings }}
  {{ $name }}: {{ quote $value }}
  {{- end }}
  {{- /* Each has 40 ms of its own in which it stands for election. */}}
  Raft__ElectionTimeoutMillisecondsMax: "{{ add 200 (mul 40 .Values.coordinators) }}"
  {{- range until (int .Values.coordinators) }}
  Mesh__Coordinators__{{ . }}: https://mesh-coordinator-{{ . }}-service:9090
  Mesh__CoordinatorHttp__{{ . }}: http://mesh-coordinator-{{ . }}-service:8080
  Raft__Members__{{ . }}: mesh-coordinator-{{ . }}-service:7946
  Gossip__Seeds__{{ . }}: mesh-coordinator-{{ . }}-service:7946
  {{- end }}
