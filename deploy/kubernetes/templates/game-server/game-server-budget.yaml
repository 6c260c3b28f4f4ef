---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  name: "game-server-budget"
  namespace: "{{ index .Values.platform `namespace` }}"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      planetary-survival/role: "game-server"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
