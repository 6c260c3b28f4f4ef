# What each role may do in the mesh's namespace. Prometheus may do the same in its own.
mesh-coordinator:
  - { apiGroups: [apps], resources: [statefulsets/scale], resourceNames: [game-server], verbs: [get, patch] }
  - { apiGroups: [""], resources: [pods], verbs: [watch] }
prometheus:
  - { apiGroups: [""], resources: [pods], verbs: [list, watch] }
kube-state-metrics:
  - { apiGroups: [""], resources: [pods, persistentvolumeclaims], verbs: [list, watch] }
  - { apiGroups: [apps], resources: [deployments, statefulsets], verbs: [list, watch] }
  - { apiGroups: [batch], resources: [cronjobs], verbs: [list, watch] }
fluent-bit:
  - { apiGroups: [""], resources: [pods], verbs: [get] }
