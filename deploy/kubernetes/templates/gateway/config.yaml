---
apiVersion: "v1"
data:
  OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "{{ .Values.config.gateway.OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY }}"
  ASPNETCORE_FORWARDEDHEADERS_ENABLED: "{{ .Values.config.gateway.ASPNETCORE_FORWARDEDHEADERS_ENABLED }}"
  Mesh__Name: "{{ .Values.config.gateway.Mesh__Name }}"
  HTTP_PORTS: "{{ .Values.config.gateway.HTTP_PORTS }}"
  Endpoints__Host: "{{ .Values.config.gateway.Endpoints__Host }}"
  Endpoints__Http: "{{ .Values.config.gateway.Endpoints__Http }}"
  Endpoints__Https: "{{ .Values.config.gateway.Endpoints__Https }}"
  Endpoints__Edge: "{{ .Values.config.gateway.Endpoints__Edge }}"
  Endpoints__LiteNetLibOffset: "{{ .Values.config.gateway.Endpoints__LiteNetLibOffset }}"
  Endpoints__Telemetry: "{{ .Values.config.gateway.Endpoints__Telemetry }}"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
  name: "gateway-config"
  namespace: "{{ index .Values.platform `namespace` }}"
