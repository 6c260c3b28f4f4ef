---
apiVersion: "v1"
data:
  OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "{{ .Values.config.game_server.OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY }}"
  ASPNETCORE_FORWARDEDHEADERS_ENABLED: "{{ .Values.config.game_server.ASPNETCORE_FORWARDEDHEADERS_ENABLED }}"
  Mesh__Name: "{{ .Values.config.game_server.Mesh__Name }}"
  HTTP_PORTS: "{{ .Values.config.game_server.HTTP_PORTS }}"
  Endpoints__Host: "{{ .Values.config.game_server.Endpoints__Host }}"
  Endpoints__Game: "{{ .Values.config.game_server.Endpoints__Game }}"
  Endpoints__LiteNetLibOffset: "{{ .Values.config.game_server.Endpoints__LiteNetLibOffset }}"
  Endpoints__Query: "{{ .Values.config.game_server.Endpoints__Query }}"
  Endpoints__Gossip: "{{ .Values.config.game_server.Endpoints__Gossip }}"
  Endpoints__Http: "{{ .Values.config.game_server.Endpoints__Http }}"
  Endpoints__Telemetry: "{{ .Values.config.game_server.Endpoints__Telemetry }}"
  Endpoints__Grpc: "{{ .Values.config.game_server.Endpoints__Grpc }}"
  Journal__Folder: "{{ .Values.config.game_server.Journal__Folder }}"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "game-server"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
  name: "game-server-config"
  namespace: "{{ index .Values.platform `namespace` }}"
