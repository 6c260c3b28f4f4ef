---
apiVersion: "v1"
data:
  OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "{{ .Values.config.mesh_coordinator.OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY }}"
  ASPNETCORE_FORWARDEDHEADERS_ENABLED: "{{ .Values.config.mesh_coordinator.ASPNETCORE_FORWARDEDHEADERS_ENABLED }}"
  Mesh__Name: "{{ .Values.config.mesh_coordinator.Mesh__Name }}"
  HTTP_PORTS: "{{ .Values.config.mesh_coordinator.HTTP_PORTS }}"
  Endpoints__Host: "{{ .Values.config.mesh_coordinator.Endpoints__Host }}"
  Endpoints__Http: "{{ .Values.config.mesh_coordinator.Endpoints__Http }}"
  Endpoints__Grpc: "{{ .Values.config.mesh_coordinator.Endpoints__Grpc }}"
  Endpoints__Gossip: "{{ .Values.config.mesh_coordinator.Endpoints__Gossip }}"
  Raft__DataFolder: "{{ .Values.config.mesh_coordinator.Raft__DataFolder }}"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "mesh-coordinator"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
  name: "mesh-coordinator-config"
  namespace: "{{ index .Values.platform `namespace` }}"
