---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  name: "mesh-coordinator-budget"
  namespace: "{{ index .Values.platform `namespace` }}"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      planetary-survival/role: "mesh-coordinator"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
