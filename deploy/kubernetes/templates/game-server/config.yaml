---
apiVersion: "v1"
data:
  OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "{{ dig `OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY` `in_memory` .Values.config.game_server | include `platform.escaped` }}"
  ASPNETCORE_FORWARDEDHEADERS_ENABLED: "{{ dig `ASPNETCORE_FORWARDEDHEADERS_ENABLED` `true` .Values.config.game_server | include `platform.escaped` }}"
  Mesh__Name: "{{ dig `Mesh__Name` `game-server` .Values.config.game_server | include `platform.escaped` }}"
  HTTP_PORTS: "{{ dig `HTTP_PORTS` `8080` .Values.config.game_server | include `platform.escaped` }}"
  Endpoints__Host: "{{ dig `Endpoints__Host` `*` .Values.config.game_server | include `platform.escaped` }}"
  Endpoints__Game: "{{ dig `Endpoints__Game` `7777` .Values.config.game_server | include `platform.escaped` }}"
  Endpoints__LiteNetLibOffset: "{{ dig `Endpoints__LiteNetLibOffset` `3` .Values.config.game_server | include `platform.escaped` }}"
  Endpoints__Query: "{{ dig `Endpoints__Query` `7778` .Values.config.game_server | include `platform.escaped` }}"
  Endpoints__Gossip: "{{ dig `Endpoints__Gossip` `7946` .Values.config.game_server | include `platform.escaped` }}"
  Endpoints__Http: "{{ dig `Endpoints__Http` `8080` .Values.config.game_server | include `platform.escaped` }}"
  Endpoints__Telemetry: "{{ dig `Endpoints__Telemetry` `8081` .Values.config.game_server | include `platform.escaped` }}"
  Endpoints__Grpc: "{{ dig `Endpoints__Grpc` `9090` .Values.config.game_server | include `platform.escaped` }}"
  Journal__Folder: "{{ dig `Journal__Folder` `/data/journal` .Values.config.game_server | include `platform.escaped` }}"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "game-server"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
  name: "game-server-config"
  namespace: "{{ index .Values.platform `namespace` }}"
