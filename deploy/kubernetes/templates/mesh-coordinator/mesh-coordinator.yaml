---
apiVersion: "v1"
kind: "Service"
metadata:
  name: "mesh-coordinator"
  namespace: "{{ index .Values.platform `namespace` }}"
spec:
  ports:
    - name: "http"
      port: 8080
      protocol: "TCP"
      targetPort: 8080
    - name: "grpc"
      port: 9090
      protocol: "TCP"
      targetPort: 9090
  selector:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "mesh-coordinator"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
    planetary-survival/role: "mesh-coordinator"
  type: "ClusterIP"
