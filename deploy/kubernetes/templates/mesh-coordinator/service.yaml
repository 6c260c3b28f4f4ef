---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "mesh-coordinator"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
  name: "mesh-coordinator-headless"
  namespace: "{{ index .Values.platform `namespace` }}"
spec:
  clusterIP: "None"
  ports:
    - name: "http"
      port: 8080
      protocol: "TCP"
      targetPort: 8080
    - name: "grpc"
      port: 9090
      protocol: "TCP"
      targetPort: 9090
    - name: "raft"
      port: 7946
      protocol: "TCP"
      targetPort: 7946
    - name: "gossip"
      port: 7946
      protocol: "UDP"
      targetPort: 7946
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "mesh-coordinator"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
    planetary-survival/role: "mesh-coordinator"
  type: "ClusterIP"
