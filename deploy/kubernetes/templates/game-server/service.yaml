---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "game-server"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
  name: "game-server-headless"
  namespace: "{{ index .Values.platform `namespace` }}"
spec:
  clusterIP: "None"
  ports:
    - name: "game"
      port: 7777
      protocol: "UDP"
      targetPort: 7777
    - name: "litenetlib"
      port: 7780
      protocol: "UDP"
      targetPort: 7780
    - name: "query"
      port: 7778
      protocol: "TCP"
      targetPort: 7778
    - name: "gossip"
      port: 7946
      protocol: "UDP"
      targetPort: 7946
    - name: "http"
      port: 8080
      protocol: "TCP"
      targetPort: 8080
    - name: "telemetry"
      port: 8081
      protocol: "TCP"
      targetPort: 8081
    - name: "grpc"
      port: 9090
      protocol: "TCP"
      targetPort: 9090
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "game-server"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
    planetary-survival/role: "game-server"
  type: "ClusterIP"
