---
apiVersion: "v1"
data:
  OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "{{ dig `OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY` `in_memory` .Values.config.gateway | include `platform.escaped` }}"
  ASPNETCORE_FORWARDEDHEADERS_ENABLED: "{{ dig `ASPNETCORE_FORWARDEDHEADERS_ENABLED` `true` .Values.config.gateway | include `platform.escaped` }}"
  Mesh__Name: "{{ dig `Mesh__Name` `gateway` .Values.config.gateway | include `platform.escaped` }}"
  HTTP_PORTS: "{{ dig `HTTP_PORTS` `8080` .Values.config.gateway | include `platform.escaped` }}"
  Endpoints__Host: "{{ dig `Endpoints__Host` `*` .Values.config.gateway | include `platform.escaped` }}"
  Endpoints__Http: "{{ dig `Endpoints__Http` `8080` .Values.config.gateway | include `platform.escaped` }}"
  Endpoints__Https: "{{ dig `Endpoints__Https` `8443` .Values.config.gateway | include `platform.escaped` }}"
  Endpoints__Edge: "{{ dig `Endpoints__Edge` `7777` .Values.config.gateway | include `platform.escaped` }}"
  Endpoints__LiteNetLibOffset: "{{ dig `Endpoints__LiteNetLibOffset` `3` .Values.config.gateway | include `platform.escaped` }}"
  Endpoints__Telemetry: "{{ dig `Endpoints__Telemetry` `8081` .Values.config.gateway | include `platform.escaped` }}"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
  name: "gateway-config"
  namespace: "{{ index .Values.platform `namespace` }}"
