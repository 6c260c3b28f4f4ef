{{- if not .Values.standby }}
{{- /* The test uses the Services' own addresses: the public names may not resolve yet, and not every load balancer can be reached from inside. */}}
{{ include "platform.object" (list $ "ops" "v1/Pod" "smoke-test") }}
  annotations: { helm.sh/hook: test }
spec:
  {{- (include "platform.pod" (list $ "ops") | fromYaml).spec | toYaml | nindent 2 }}
  restartPolicy: Never
  containers:
    {{- include "platform.container" (list $ "ops") | nindent 4 }}
      args: [smoke, --gateway=http://gateway-service:8080, --relay-host=game-server-lb]
      volumeMounts: [{ name: tmp, mountPath: /tmp }]
  volumes: [{ name: tmp, emptyDir: {} }]
{{- end }}
