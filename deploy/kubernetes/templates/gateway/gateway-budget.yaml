---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  name: "gateway-budget"
  namespace: "{{ index .Values.platform `namespace` }}"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      planetary-survival/role: "gateway"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
