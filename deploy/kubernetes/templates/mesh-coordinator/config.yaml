---
apiVersion: "v1"
data:
  OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "{{ dig `OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY` `in_memory` .Values.config.mesh_coordinator | include `platform.escaped` }}"
  ASPNETCORE_FORWARDEDHEADERS_ENABLED: "{{ dig `ASPNETCORE_FORWARDEDHEADERS_ENABLED` `true` .Values.config.mesh_coordinator | include `platform.escaped` }}"
  Mesh__Name: "{{ dig `Mesh__Name` `mesh-coordinator` .Values.config.mesh_coordinator | include `platform.escaped` }}"
  HTTP_PORTS: "{{ dig `HTTP_PORTS` `8080` .Values.config.mesh_coordinator | include `platform.escaped` }}"
  Endpoints__Host: "{{ dig `Endpoints__Host` `*` .Values.config.mesh_coordinator | include `platform.escaped` }}"
  Endpoints__Http: "{{ dig `Endpoints__Http` `8080` .Values.config.mesh_coordinator | include `platform.escaped` }}"
  Endpoints__Grpc: "{{ dig `Endpoints__Grpc` `9090` .Values.config.mesh_coordinator | include `platform.escaped` }}"
  Endpoints__Gossip: "{{ dig `Endpoints__Gossip` `7946` .Values.config.mesh_coordinator | include `platform.escaped` }}"
  Raft__DataFolder: "{{ dig `Raft__DataFolder` `/data/raft` .Values.config.mesh_coordinator | include `platform.escaped` }}"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "mesh-coordinator"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
  name: "mesh-coordinator-config"
  namespace: "{{ index .Values.platform `namespace` }}"
