---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
  name: "gateway-service"
  namespace: "{{ index .Values.platform `namespace` }}"
spec:
  ports:
    - name: "http"
      port: 8080
      protocol: "TCP"
      targetPort: 8080
    - name: "https"
      port: 8443
      protocol: "TCP"
      targetPort: 8443
    - name: "edge"
      port: 7777
      protocol: "UDP"
      targetPort: 7777
    - name: "telemetry"
      port: 8081
      protocol: "TCP"
      targetPort: 8081
  selector:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
    planetary-survival/role: "gateway"
  type: "ClusterIP"
