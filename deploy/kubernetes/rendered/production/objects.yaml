---
# Source: planetary-survival/charts/platform/templates/cluster/classes.yaml
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: planetary-survival-core }
value: 200000
preemptionPolicy: PreemptLowerPriority
---
# Source: planetary-survival/charts/platform/templates/cluster/classes.yaml
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: planetary-survival-play }
value: 100000
preemptionPolicy: Never
---
# Source: planetary-survival/charts/platform/templates/cluster/namespaces.yaml
apiVersion: v1
kind: Namespace
metadata:
  name: monitoring
  labels: { pod-security.kubernetes.io/enforce: privileged }
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
---
# Source: planetary-survival/charts/platform/templates/cluster/namespaces.yaml
apiVersion: v1
kind: Namespace
metadata:
  name: planetary-survival
  labels: { pod-security.kubernetes.io/enforce: restricted }
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: game-server
  namespace: planetary-survival
  labels: { planetary-survival/role: game-server }
spec:
  podSelector: { matchLabels: { planetary-survival/role: game-server } }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - { port: 7778, protocol: TCP }
        - { port: 7778, protocol: UDP }
    - ports:
        - { port: 8080, protocol: TCP }
        - { port: 9090, protocol: TCP }
        - { port: 7777, protocol: UDP }
        - { port: 7780, protocol: UDP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: gateway } }
    - ports:
        - { port: 9090, protocol: TCP }
        - { port: 7946, protocol: UDP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: game-server } }
    - ports:
        - { port: 7946, protocol: UDP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: mesh-coordinator } }
    - ports:
        - { port: 8081, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: prometheus } }
  egress:
    - ports:
        - { port: 9090, protocol: TCP }
        - { port: 7946, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: game-server } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: mesh-coordinator } }
    - ports:
        - { port: 26257, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: cockroachdb } }
    - ports:
        - { port: 6380, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: redis } }
    - ports:
        - { port: 53, protocol: TCP }
        - { port: 53, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        - ipBlock: { cidr: "169.254.0.0/16" }
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mesh-coordinator
  namespace: planetary-survival
  labels: { planetary-survival/role: mesh-coordinator }
spec:
  podSelector: { matchLabels: { planetary-survival/role: mesh-coordinator } }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - { port: 8080, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: ops } }
    - ports:
        - { port: 8080, protocol: TCP }
        - { port: 9090, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: gateway } }
    - ports:
        - { port: 9090, protocol: TCP }
        - { port: 7946, protocol: UDP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: game-server } }
    - ports:
        - { port: 7946, protocol: TCP }
        - { port: 9090, protocol: TCP }
        - { port: 7946, protocol: UDP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: mesh-coordinator } }
    - ports:
        - { port: 8080, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: prometheus } }
  egress:
    - ports:
        - { port: 7946, protocol: TCP }
        - { port: 9090, protocol: TCP }
        - { port: 7946, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: mesh-coordinator } }
    - ports:
        - { port: 7946, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: game-server } }
    - ports:
        - { port: 26257, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: cockroachdb } }
    - ports:
        - { port: 53, protocol: TCP }
        - { port: 53, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        - ipBlock: { cidr: "169.254.0.0/16" }
    - ports:
        - { port: 443, protocol: TCP }
        - { port: 6443, protocol: TCP }
        - { port: 8443, protocol: TCP }
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gateway
  namespace: planetary-survival
  labels: { planetary-survival/role: gateway }
spec:
  podSelector: { matchLabels: { planetary-survival/role: gateway } }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - { port: 8443, protocol: TCP }
        - { port: 7777, protocol: UDP }
    - ports:
        - { port: 8080, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ingress } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: ops } }
    - ports:
        - { port: 7777, protocol: UDP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: ops } }
    - ports:
        - { port: 8081, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: prometheus } }
  egress:
    - ports:
        - { port: 8080, protocol: TCP }
        - { port: 9090, protocol: TCP }
        - { port: 7777, protocol: UDP }
        - { port: 7780, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: game-server } }
    - ports:
        - { port: 8080, protocol: TCP }
        - { port: 9090, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: mesh-coordinator } }
    - ports:
        - { port: 26257, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: cockroachdb } }
    - ports:
        - { port: 6380, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: redis } }
    - ports:
        - { port: 53, protocol: TCP }
        - { port: 53, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        - ipBlock: { cidr: "169.254.0.0/16" }
    - ports:
        - { port: 9093, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: alertmanager } }
    - ports:
        - { port: 9090, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: prometheus } }
    - ports:
        - { port: 3000, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: grafana } }
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: redis
  namespace: planetary-survival
  labels: { planetary-survival/role: redis }
spec:
  podSelector: { matchLabels: { planetary-survival/role: redis } }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - { port: 6380, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: game-server } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: gateway } }
    - ports:
        - { port: 6379, protocol: TCP }
        - { port: 26379, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: redis } }
  egress:
    - ports:
        - { port: 6379, protocol: TCP }
        - { port: 26379, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: redis } }
    - ports:
        - { port: 53, protocol: TCP }
        - { port: 53, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        - ipBlock: { cidr: "169.254.0.0/16" }
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ops
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  podSelector: { matchLabels: { planetary-survival/role: ops } }
  policyTypes: [Ingress, Egress]
  ingress: []
  egress:
    - ports:
        - { port: 8080, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: gateway } }
    - ports:
        - { port: 7777, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: gateway } }
    - ports:
        - { port: 8080, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: mesh-coordinator } }
    - ports:
        - { port: 26257, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: cockroachdb } }
    - ports:
        - { port: 53, protocol: TCP }
        - { port: 53, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        - ipBlock: { cidr: "169.254.0.0/16" }
    - ports:
        - { port: 443, protocol: TCP }
      to:
        - ipBlock: { cidr: "0.0.0.0/0" }
    - ports:
        - { port: 80, protocol: TCP }
        - { port: 988, protocol: TCP }
      to:
        - ipBlock: { cidr: "169.254.0.0/16" }
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cockroachdb
  namespace: planetary-survival
  labels: { planetary-survival/role: cockroachdb }
spec:
  podSelector: { matchLabels: { planetary-survival/role: cockroachdb } }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - { port: 26257, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: game-server } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: mesh-coordinator } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: gateway } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: ops } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: cockroachdb } }
    - ports:
        - { port: 8080, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: prometheus } }
  egress:
    - ports:
        - { port: 26257, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: cockroachdb } }
    - ports:
        - { port: 53, protocol: TCP }
        - { port: 53, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        - ipBlock: { cidr: "169.254.0.0/16" }
    - ports:
        - { port: 443, protocol: TCP }
      to:
        - ipBlock: { cidr: "0.0.0.0/0" }
    - ports:
        - { port: 80, protocol: TCP }
        - { port: 988, protocol: TCP }
      to:
        - ipBlock: { cidr: "169.254.0.0/16" }
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: prometheus
  namespace: monitoring
  labels: { planetary-survival/role: prometheus }
spec:
  podSelector: { matchLabels: { planetary-survival/role: prometheus } }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - { port: 9090, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: grafana } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: gateway } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: keda } }
  egress:
    - ports:
        - { port: 53, protocol: TCP }
        - { port: 53, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        - ipBlock: { cidr: "169.254.0.0/16" }
    - ports:
        - { port: 443, protocol: TCP }
        - { port: 6443, protocol: TCP }
        - { port: 8443, protocol: TCP }
    - ports:
        - { port: 8081, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: game-server } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: gateway } }
    - ports:
        - { port: 8080, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: mesh-coordinator } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: cockroachdb } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: kube-state-metrics } }
    - ports:
        - { port: 10250, protocol: TCP }
        - { port: 29100, protocol: TCP }
    - ports:
        - { port: 9093, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: alertmanager } }
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: alertmanager
  namespace: monitoring
  labels: { planetary-survival/role: alertmanager }
spec:
  podSelector: { matchLabels: { planetary-survival/role: alertmanager } }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - { port: 9093, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: prometheus } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: gateway } }
  egress:
    - ports:
        - { port: 53, protocol: TCP }
        - { port: 53, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        - ipBlock: { cidr: "169.254.0.0/16" }
    - ports:
        - { port: 443, protocol: TCP }
      to:
        - ipBlock: { cidr: "0.0.0.0/0" }
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: grafana
  namespace: monitoring
  labels: { planetary-survival/role: grafana }
spec:
  podSelector: { matchLabels: { planetary-survival/role: grafana } }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - { port: 3000, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: planetary-survival } }
          podSelector: { matchLabels: { planetary-survival/role: gateway } }
  egress:
    - ports:
        - { port: 53, protocol: TCP }
        - { port: 53, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        - ipBlock: { cidr: "169.254.0.0/16" }
    - ports:
        - { port: 9090, protocol: TCP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: prometheus } }
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: node-exporter
  namespace: monitoring
  labels: { planetary-survival/role: node-exporter }
spec:
  podSelector: { matchLabels: { planetary-survival/role: node-exporter } }
  policyTypes: [Ingress, Egress]
  ingress: []
  egress: []
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kube-state-metrics
  namespace: monitoring
  labels: { planetary-survival/role: kube-state-metrics }
spec:
  podSelector: { matchLabels: { planetary-survival/role: kube-state-metrics } }
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - { port: 8080, protocol: TCP }
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
          podSelector: { matchLabels: { planetary-survival/role: prometheus } }
  egress:
    - ports:
        - { port: 443, protocol: TCP }
        - { port: 6443, protocol: TCP }
        - { port: 8443, protocol: TCP }
---
# Source: planetary-survival/charts/platform/templates/cluster/policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: fluent-bit
  namespace: monitoring
  labels: { planetary-survival/role: fluent-bit }
spec:
  podSelector: { matchLabels: { planetary-survival/role: fluent-bit } }
  policyTypes: [Ingress, Egress]
  ingress: []
  egress:
    - ports:
        - { port: 53, protocol: TCP }
        - { port: 53, protocol: UDP }
      to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        - ipBlock: { cidr: "169.254.0.0/16" }
    - ports:
        - { port: 443, protocol: TCP }
        - { port: 6443, protocol: TCP }
        - { port: 8443, protocol: TCP }
    - ports:
        - { port: 443, protocol: TCP }
      to:
        - ipBlock: { cidr: "0.0.0.0/0" }
---
# Source: planetary-survival/charts/platform/templates/stores/budgets.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redis-budget
  namespace: planetary-survival
  labels: { planetary-survival/role: redis }
spec: { maxUnavailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow, selector: { matchLabels: { planetary-survival/role: redis } } }
---
# Source: planetary-survival/charts/platform/templates/stores/budgets.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cockroachdb-budget
  namespace: planetary-survival
  labels: { planetary-survival/role: cockroachdb }
spec: { maxUnavailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow, selector: { matchLabels: { planetary-survival/role: cockroachdb } } }
---
# Source: planetary-survival/templates/game-server/game-server-budget.yaml
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  name: "game-server-budget"
  namespace: "planetary-survival"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      planetary-survival/role: "game-server"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
# Source: planetary-survival/templates/gateway/gateway-budget.yaml
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  name: "gateway-budget"
  namespace: "planetary-survival"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      planetary-survival/role: "gateway"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
# Source: planetary-survival/templates/mesh-coordinator/mesh-coordinator-budget.yaml
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  name: "mesh-coordinator-budget"
  namespace: "planetary-survival"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      planetary-survival/role: "mesh-coordinator"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: game-server
  namespace: planetary-survival
  labels: { planetary-survival/role: game-server }
automountServiceAccountToken: false
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mesh-coordinator
  namespace: planetary-survival
  labels: { planetary-survival/role: mesh-coordinator }
automountServiceAccountToken: true
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gateway
  namespace: planetary-survival
  labels: { planetary-survival/role: gateway }
automountServiceAccountToken: false
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: redis
  namespace: planetary-survival
  labels: { planetary-survival/role: redis }
automountServiceAccountToken: false
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ops-keys
  namespace: planetary-survival
  labels: { planetary-survival/role: ops-keys }
automountServiceAccountToken: false
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: cockroachdb
  namespace: planetary-survival
  labels: { planetary-survival/role: cockroachdb }
automountServiceAccountToken: false
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: prometheus
  namespace: monitoring
  labels: { planetary-survival/role: prometheus }
automountServiceAccountToken: true
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: alertmanager
  namespace: monitoring
  labels: { planetary-survival/role: alertmanager }
automountServiceAccountToken: false
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: grafana
  namespace: monitoring
  labels: { planetary-survival/role: grafana }
automountServiceAccountToken: false
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: node-exporter
  namespace: monitoring
  labels: { planetary-survival/role: node-exporter }
automountServiceAccountToken: false
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kube-state-metrics
  namespace: monitoring
  labels: { planetary-survival/role: kube-state-metrics }
automountServiceAccountToken: true
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: fluent-bit
  namespace: monitoring
  labels: { planetary-survival/role: fluent-bit }
automountServiceAccountToken: true
---
# Source: planetary-survival/charts/platform/templates/mesh/coordinators.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mesh-settings
  namespace: planetary-survival
  labels: { planetary-survival/role: mesh-coordinator }
data:
  Game__ActivateInNewWorld: "true"
  Monitoring__AlertManager: "http://alertmanager.monitoring:9093"
  Monitoring__Grafana: "http://grafana.monitoring:3000"
  Monitoring__Prometheus: "http://prometheus.monitoring:9090"
  Raft__ElectionTimeoutMillisecondsMax: "400"
  Mesh__Coordinators__0: https://mesh-coordinator-0-service:9090
  Mesh__CoordinatorHttp__0: http://mesh-coordinator-0-service:8080
  Raft__Members__0: mesh-coordinator-0-service:7946
  Gossip__Seeds__0: mesh-coordinator-0-service:7946
  Mesh__Coordinators__1: https://mesh-coordinator-1-service:9090
  Mesh__CoordinatorHttp__1: http://mesh-coordinator-1-service:8080
  Raft__Members__1: mesh-coordinator-1-service:7946
  Gossip__Seeds__1: mesh-coordinator-1-service:7946
  Mesh__Coordinators__2: https://mesh-coordinator-2-service:9090
  Mesh__CoordinatorHttp__2: http://mesh-coordinator-2-service:8080
  Raft__Members__2: mesh-coordinator-2-service:7946
  Gossip__Seeds__2: mesh-coordinator-2-service:7946
  Mesh__Coordinators__3: https://mesh-coordinator-3-service:9090
  Mesh__CoordinatorHttp__3: http://mesh-coordinator-3-service:8080
  Raft__Members__3: mesh-coordinator-3-service:7946
  Gossip__Seeds__3: mesh-coordinator-3-service:7946
  Mesh__Coordinators__4: https://mesh-coordinator-4-service:9090
  Mesh__CoordinatorHttp__4: http://mesh-coordinator-4-service:8080
  Raft__Members__4: mesh-coordinator-4-service:7946
  Gossip__Seeds__4: mesh-coordinator-4-service:7946
---
# Source: planetary-survival/charts/platform/templates/monitoring/alertmanager.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: alertmanager
  namespace: monitoring
  labels: { planetary-survival/role: alertmanager }
data:
  alertmanager.yml: |
    # Alert routing: all alerts go to Slack, and critical ones also to PagerDuty. docs/runbook.md has the response to each alert.
    # Without Slack, make "both" the first route's receiver, as the chart does.
    #
    # Secrets are read from files: the key of a PagerDuty Events API v2 integration, and the URL of a Slack incoming webhook.
    global:
      slack_api_url_file: /etc/alertmanager/secrets/slack-url
  
    # Alerts are grouped by name, so ten servers with the same problem send one notification.
    route:
      receiver: slack
      group_by: [alertname]
      group_wait: 30s
      group_interval: 5m
      repeat_interval: 12h
      routes:
        - matchers: [severity="critical"]
          receiver: both
          group_wait: 10s
          repeat_interval: 1h
  
    # An alert for a cause suppresses the alerts for its consequences.
    inhibit_rules:
      - source_matchers: [alertname=~"DatabaseAway|NoLeader"]
        target_matchers: [alertname="Degraded", check=~"mesh|map"]
      - source_matchers: [alertname="ServerDown"]
        target_matchers: [alertname="TransfersFail"]
      - source_matchers: [alertname="ServerSlow"]
        target_matchers: [alertname=~"ServerBusy|SnapshotsDropped|TransfersSlow"]
        equal: [instance]
      - source_matchers: [alertname="DiskAlmostFull"]
        target_matchers: [alertname="DiskFilling"]
        equal: [job, instance]
  
    receivers:
      - name: slack
        slack_configs: &slack
          - channel: '#planetary-survival'
            send_resolved: true
            title: '{{ .GroupLabels.alertname }}{{ if eq .Status "resolved" }} is resolved{{ end }}'
            text: "{{ range .Alerts }}{{ .Annotations.summary }}\n{{ end }}Runbook: docs/runbook.md#{{ .GroupLabels.alertname | toLower }}"
      - name: both
        slack_configs: *slack
        pagerduty_configs:
          - routing_key_file: /etc/alertmanager/secrets/pagerduty-key
            severity: '{{ .CommonLabels.severity }}'
            description: '{{ .GroupLabels.alertname }}: {{ range .Alerts.Firing }}{{ .Annotations.summary }} {{ end }}'
            details: { runbook: 'docs/runbook.md#{{ .GroupLabels.alertname | toLower }}' }
---
# Source: planetary-survival/charts/platform/templates/monitoring/grafana.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: grafana-dashboards
  namespace: monitoring
  labels: { planetary-survival/role: grafana }
data:
  capacity.json: |
    {
      "uid": "planetary-capacity",
      "title": "Capacity and cost",
      "description": "Resource usage and cost per player, and the remaining headroom.",
      "tags": ["planetary-survival"],
      "schemaVersion": 41,
      "editable": false,
      "graphTooltip": 1,
      "refresh": "10s",
      "time": { "from": "now-1h", "to": "now" },
      "links": [{ "type": "dashboards", "title": "Planetary Survival", "tags": ["planetary-survival"], "asDropdown": true, "keepTime": true }],
      "templating": {
        "list": [
          { "name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus" },
          { "name": "core", "label": "Price per core-hour ($)", "type": "textbox", "query": "0.04", "current": { "text": "0.04", "value": "0.04" } },
          { "name": "traffic", "label": "Price per GB sent ($)", "type": "textbox", "query": "0.05", "current": { "text": "0.05", "value": "0.05" } }
        ]
      },
      "panels": [
        {
          "id": 1, "type": "stat", "title": "Estimated player capacity", "gridPos": { "x": 0, "y": 0, "w": 6, "h": 4 },
          "description": "Total players at which the busiest server's ticks would use their whole time budget, assuming that tick time grows linearly with players.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum(active_players) / max(rate(tick_duration_ms_sum[$__rate_interval]) / 1000)" }
          ]
        },
        {
          "id": 2, "type": "stat", "title": "Cost per hour", "gridPos": { "x": 6, "y": 0, "w": 6, "h": 4 },
          "description": "CPU usage and traffic to players, at the prices set above.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "currencyUSD" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "expr": "$core * sum(rate(dotnet_process_cpu_time[$__rate_interval])) + $traffic * 3600 / 1e9 * sum(rate(bytes_sent_total[$__rate_interval]))"
            }
          ]
        },
        {
          "id": 3, "type": "stat", "title": "Monthly cost per player", "gridPos": { "x": 12, "y": 0, "w": 6, "h": 4 },
          "description": "The same cost for one player who plays two hours a day.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "currencyUSD" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "expr": "60 * ($core * sum(rate(dotnet_process_cpu_time[$__rate_interval])) + $traffic * 3600 / 1e9 * sum(rate(bytes_sent_total[$__rate_interval]))) / sum(active_players)"
            }
          ]
        },
        {
          "id": 4, "type": "stat", "title": "Players per core", "gridPos": { "x": 18, "y": 0, "w": 6, "h": 4 },
          "description": "Players divided by the CPU usage of all services.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum(active_players) / sum(rate(dotnet_process_cpu_time[$__rate_interval]))" }
          ]
        },
        {
          "id": 5, "type": "timeseries", "title": "Tick budget used", "gridPos": { "x": 0, "y": 4, "w": 12, "h": 8 },
          "description": "Mean share of the tick period spent simulating. A server is saturated at 100 %; the planner splits and migrates regions before that.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "percentunit" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "rate(tick_duration_ms_sum[$__rate_interval]) / 1000", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 6, "type": "timeseries", "title": "Traffic per player", "gridPos": { "x": 12, "y": 4, "w": 12, "h": 8 },
          "description": "Mean traffic sent to a player.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "bps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "8 * sum(rate(bytes_sent_total[$__rate_interval])) / sum(active_players)", "legendFormat": "sent" }
          ]
        },
        {
          "id": 7, "type": "timeseries", "title": "CPU usage", "gridPos": { "x": 0, "y": 12, "w": 12, "h": 8 },
          "description": "Cores in use, by service.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none", "custom": { "stacking": { "mode": "normal" }, "fillOpacity": 20 } }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (job) (rate(dotnet_process_cpu_time[$__rate_interval]))", "legendFormat": "{{job}}" }
          ]
        },
        {
          "id": 8, "type": "timeseries", "title": "Memory", "gridPos": { "x": 12, "y": 12, "w": 12, "h": 8 },
          "description": "Working set, by service.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "bytes", "custom": { "stacking": { "mode": "normal" }, "fillOpacity": 20 } }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (job) (dotnet_process_memory_working_set)", "legendFormat": "{{job}}" }
          ]
        },
        {
          "id": 9, "type": "timeseries", "title": "Free disk space", "gridPos": { "x": 0, "y": 20, "w": 24, "h": 8 },
          "description": "Free share of the volumes of the journals, the Raft logs and, on Kubernetes, the database.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "percentunit", "min": 0, "max": 1 }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "data_volume_free_bytes / data_volume_size_bytes", "legendFormat": "{{instance}}" }
          ]
        }
      ]
    }
  cluster.json: |
    {
      "uid": "planetary-cluster",
      "title": "Cluster",
      "description": "Overall health of the mesh. Start here.",
      "tags": ["planetary-survival"],
      "schemaVersion": 41,
      "editable": false,
      "graphTooltip": 1,
      "refresh": "10s",
      "time": { "from": "now-1h", "to": "now" },
      "links": [{ "type": "dashboards", "title": "Planetary Survival", "tags": ["planetary-survival"], "asDropdown": true, "keepTime": true }],
      "templating": {
        "list": [
          { "name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus" }
        ]
      },
      "panels": [
        {
          "id": 1, "type": "stat", "title": "Players", "gridPos": { "x": 0, "y": 0, "w": 4, "h": 4 },
          "description": "Players online now.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum(active_players)" }
          ]
        },
        {
          "id": 2, "type": "stat", "title": "Game servers", "gridPos": { "x": 4, "y": 0, "w": 4, "h": 4 },
          "description": "Game servers that are ready or draining, according to the coordinators.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "max(coordinator_servers)" }
          ]
        },
        {
          "id": 3, "type": "stat", "title": "Regions", "gridPos": { "x": 8, "y": 0, "w": 4, "h": 4 },
          "description": "Regions that a game server is simulating.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum(active_regions)" }
          ]
        },
        {
          "id": 4, "type": "stat", "title": "Lowest tick rate", "gridPos": { "x": 12, "y": 0, "w": 4, "h": 4 },
          "description": "Ticks per second of the slowest server. The target is 90; players notice less than 85.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": {
            "defaults": {
              "unit": "none",
              "color": { "mode": "thresholds" },
              "thresholds": {
                "mode": "absolute",
                "steps": [{ "color": "red", "value": null }, { "color": "orange", "value": 85 }, { "color": "green", "value": 89 }]
              }
            },
            "overrides": []
          },
          "targets": [
            { "refId": "A", "expr": "min(server_fps_avg)" }
          ]
        },
        {
          "id": 5, "type": "stat", "title": "Leader", "gridPos": { "x": 16, "y": 0, "w": 8, "h": 4 },
          "description": "The Raft leader of the coordinators. Without one, regions cannot fail over and NoLeader fires.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "options": { "textMode": "name" },
          "targets": [
            { "refId": "A", "expr": "coordinator_is_leader == 1", "legendFormat": "{{instance}}", "instant": true }
          ]
        },
        {
          "id": 6, "type": "timeseries", "title": "Players by server", "gridPos": { "x": 0, "y": 4, "w": 12, "h": 8 },
          "description": "When a server crashes, its players fail over to other servers within seconds.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none", "custom": { "stacking": { "mode": "normal" }, "fillOpacity": 20 } }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "active_players", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 7, "type": "timeseries", "title": "Tickets issued", "gridPos": { "x": 12, "y": 4, "w": 12, "h": 8 },
          "description": "Tickets issued by the gateways, for joins and reconnects.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "reqps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum(rate(gateway_tickets_issued_total[$__rate_interval]))", "legendFormat": "tickets" }
          ]
        },
        {
          "id": 8, "type": "state-timeline", "title": "Health", "gridPos": { "x": 0, "y": 12, "w": 12, "h": 8 },
          "description": "The worst health check of each service. A degraded service keeps running with reduced function.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": {
            "defaults": {
              "unit": "none",
              "mappings": [
                {
                  "type": "value",
                  "options": {
                    "0": { "text": "unhealthy", "color": "red" },
                    "1": { "text": "degraded", "color": "orange" },
                    "2": { "text": "healthy", "color": "green" }
                  }
                }
              ]
            },
            "overrides": []
          },
          "targets": [
            { "refId": "A", "expr": "min by (instance) (health_check_status)", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 9, "type": "state-timeline", "title": "Alerts", "gridPos": { "x": 12, "y": 12, "w": 12, "h": 8 },
          "description": "Firing alerts. docs/runbook.md has a section for each.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": {
            "defaults": { "unit": "none", "mappings": [{ "type": "value", "options": { "1": { "text": "firing", "color": "red" } } }] },
            "overrides": []
          },
          "targets": [
            { "refId": "A", "expr": "max by (alertname, instance) (ALERTS{alertstate=\"firing\"})", "legendFormat": "{{alertname}} {{instance}}" }
          ]
        }
      ]
    }
  database.json: |
    {
      "uid": "planetary-database",
      "title": "Database and Redis",
      "description": "Database transactions, journal latency and the Redis cache.",
      "tags": ["planetary-survival"],
      "schemaVersion": 41,
      "editable": false,
      "graphTooltip": 1,
      "refresh": "10s",
      "time": { "from": "now-1h", "to": "now" },
      "links": [{ "type": "dashboards", "title": "Planetary Survival", "tags": ["planetary-survival"], "asDropdown": true, "keepTime": true }],
      "templating": {
        "list": [
          { "name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus" }
        ]
      },
      "panels": [
        {
          "id": 1, "type": "timeseries", "title": "Slowest transactions (p95)", "gridPos": { "x": 0, "y": 0, "w": 12, "h": 8 },
          "description": "The five slowest kinds of transaction, including retries. Each is named after the method that runs it.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "ms" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "{{transaction}}",
              "expr": "topk(5, histogram_quantile(0.95, sum by (le, transaction) (rate(database_transaction_ms_bucket[$__rate_interval]))))"
            }
          ]
        },
        {
          "id": 2, "type": "timeseries", "title": "Transactions", "gridPos": { "x": 12, "y": 0, "w": 12, "h": 8 },
          "description": "Transactions per second, by the method that runs them.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (transaction) (rate(database_transaction_ms_count[$__rate_interval])) > 0", "legendFormat": "{{transaction}}" }
          ]
        },
        {
          "id": 3, "type": "timeseries", "title": "Transaction retries", "gridPos": { "x": 0, "y": 8, "w": 12, "h": 8 },
          "description": "Retries after a conflict with another transaction. A few are normal; many increase latency.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (transaction) (rate(database_retries_total[$__rate_interval])) > 0", "legendFormat": "{{transaction}}" }
          ]
        },
        {
          "id": 4, "type": "timeseries", "title": "Statement duration (p95)", "gridPos": { "x": 12, "y": 8, "w": 12, "h": 8 },
          "description": "Duration of SQL statements, by service instance.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "s" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "{{instance}}",
              "expr": "histogram_quantile(0.95, sum by (le, instance) (rate(db_client_operation_duration_bucket[$__rate_interval])))"
            }
          ]
        },
        {
          "id": 5, "type": "timeseries", "title": "Failed transactions", "gridPos": { "x": 0, "y": 16, "w": 12, "h": 8 },
          "description": "Transactions that the database rejected or that timed out.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (transaction) (rate(database_failures_total[$__rate_interval])) > 0", "legendFormat": "{{transaction}}" }
          ]
        },
        {
          "id": 6, "type": "timeseries", "title": "Connections", "gridPos": { "x": 12, "y": 16, "w": 12, "h": 8 },
          "description": "Open database connections per service instance, idle or in use. The pool limit is 100.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (instance) (db_client_connection_count)", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 7, "type": "timeseries", "title": "Writes rejected by fencing", "gridPos": { "x": 0, "y": 24, "w": 12, "h": 8 },
          "description": "A server tried to write for a region that has a newer owner. No data is damaged, but that server was stalled or partitioned.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "increase(fence_refusals_total[$__rate_interval]) > 0", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 8, "type": "timeseries", "title": "Journal flush time (p99)", "gridPos": { "x": 12, "y": 24, "w": 12, "h": 8 },
          "description": "Time to write a batch of journal records and flush it to the game server's disk.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "ms" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "{{instance}}",
              "expr": "histogram_quantile(0.99, sum by (le, instance) (rate(journal_flush_ms_bucket[$__rate_interval])))"
            }
          ]
        },
        {
          "id": 9, "type": "timeseries", "title": "Redis requests", "gridPos": { "x": 0, "y": 32, "w": 12, "h": 8 },
          "description": "Requests by result. The result none means that Redis was unavailable or slow, and the service continued without it.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "reqps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (answer) (rate(cache_questions_total[$__rate_interval]))", "legendFormat": "{{answer}}" }
          ]
        },
        {
          "id": 10, "type": "timeseries", "title": "Redis hit ratio", "gridPos": { "x": 12, "y": 32, "w": 12, "h": 8 },
          "description": "Share of look-ups that hit. A miss queries the database or all game servers.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "percentunit" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "found",
              "expr": "sum(rate(cache_questions_total{answer=\"found\"}[$__rate_interval])) / sum(rate(cache_questions_total{answer=~\"found|missing\"}[$__rate_interval]))"
            }
          ]
        }
      ]
    }
  mesh.json: |
    {
      "uid": "planetary-mesh",
      "title": "Mesh",
      "description": "Raft leadership, membership and changes to the region map.",
      "tags": ["planetary-survival"],
      "schemaVersion": 41,
      "editable": false,
      "graphTooltip": 1,
      "refresh": "10s",
      "time": { "from": "now-1h", "to": "now" },
      "links": [{ "type": "dashboards", "title": "Planetary Survival", "tags": ["planetary-survival"], "asDropdown": true, "keepTime": true }],
      "templating": {
        "list": [
          { "name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus" }
        ]
      },
      "panels": [
        {
          "id": 1, "type": "state-timeline", "title": "Leader", "gridPos": { "x": 0, "y": 0, "w": 12, "h": 8 },
          "description": "The Raft role of each coordinator. Without a leader, NoLeader fires.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": {
            "defaults": {
              "unit": "none",
              "mappings": [{ "type": "value", "options": { "0": { "text": "follower", "color": "text" }, "1": { "text": "leader", "color": "green" } } }]
            },
            "overrides": []
          },
          "targets": [
            { "refId": "A", "expr": "coordinator_is_leader", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 2, "type": "timeseries", "title": "Raft term", "gridPos": { "x": 12, "y": 0, "w": 12, "h": 8 },
          "description": "Each step is an election. A term that keeps rising suggests that the coordinators are short of CPU.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "max(coordinator_term)", "legendFormat": "term" }
          ]
        },
        {
          "id": 3, "type": "timeseries", "title": "Planned changes", "gridPos": { "x": 0, "y": 8, "w": 12, "h": 8 },
          "description": "Changes that the leader makes to the mesh, by reason.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (reason) (rate(coordinator_changes_total[$__rate_interval])) > 0", "legendFormat": "{{reason}}" }
          ]
        },
        {
          "id": 4, "type": "timeseries", "title": "Region ownership changes", "gridPos": { "x": 12, "y": 8, "w": 12, "h": 8 },
          "description": "Planned migrations, and failovers from crashed servers.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum(increase(coordinator_takeovers_total[$__rate_interval]))", "legendFormat": "regions" }
          ]
        },
        {
          "id": 5, "type": "timeseries", "title": "Raft commits", "gridPos": { "x": 0, "y": 16, "w": 12, "h": 8 },
          "description": "Raft log entries applied per second.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "rate(coordinator_commits_total[$__rate_interval])", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 6, "type": "timeseries", "title": "Planning time (p99)", "gridPos": { "x": 12, "y": 16, "w": 12, "h": 8 },
          "description": "Duration of one planning round. Heartbeats are blocked during a round.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "ms" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "histogram_quantile(0.99, sum by (le) (rate(coordinator_plan_ms_bucket[$__rate_interval])))", "legendFormat": "p99" }
          ]
        },
        {
          "id": 7, "type": "timeseries", "title": "Gossip members alive", "gridPos": { "x": 0, "y": 24, "w": 12, "h": 8 },
          "description": "Live coordinators and game servers, as each member sees them.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "gossip_members_alive", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 8, "type": "timeseries", "title": "Gossip members missing", "gridPos": { "x": 12, "y": 24, "w": 12, "h": 8 },
          "description": "Members that are suspect or dead and did not leave gracefully.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "gossip_members_missed > 0", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 9, "type": "timeseries", "title": "Exceptions", "gridPos": { "x": 0, "y": 32, "w": 12, "h": 8 },
          "description": "Exceptions thrown in all services, including handled ones. Check the logs after a spike.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (error_type) (rate(dotnet_exceptions[$__rate_interval])) > 0", "legendFormat": "{{error_type}}" }
          ]
        }
      ]
    }
  network.json: |
    {
      "uid": "planetary-network",
      "title": "Network",
      "description": "Traffic between players and servers, and between services.",
      "tags": ["planetary-survival"],
      "schemaVersion": 41,
      "editable": false,
      "graphTooltip": 1,
      "refresh": "10s",
      "time": { "from": "now-1h", "to": "now" },
      "links": [{ "type": "dashboards", "title": "Planetary Survival", "tags": ["planetary-survival"], "asDropdown": true, "keepTime": true }],
      "templating": {
        "list": [
          { "name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus" },
          {
            "name": "instance", "label": "Server", "type": "query", "datasource": { "type": "prometheus", "uid": "${datasource}" },
            "query": "label_values(server_fps_avg, instance)", "refresh": 2, "sort": 7, "multi": true, "includeAll": true, "allValue": ".*",
            "current": { "text": "All", "value": "$__all" }
          }
        ]
      },
      "panels": [
        {
          "id": 1, "type": "timeseries", "title": "Player traffic", "gridPos": { "x": 0, "y": 0, "w": 12, "h": 8 },
          "description": "UDP payload of the game servers. Sent is above the axis, received below.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "bps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "8 * rate(bytes_sent_total{instance=~\"$instance\"}[$__rate_interval])", "legendFormat": "{{instance}} sent" },
            { "refId": "B", "expr": "-8 * rate(bytes_received_total{instance=~\"$instance\"}[$__rate_interval])", "legendFormat": "{{instance}} received" }
          ]
        },
        {
          "id": 2, "type": "timeseries", "title": "Round-trip time to players", "gridPos": { "x": 12, "y": 0, "w": 12, "h": 8 },
          "description": "Median and 99th percentile.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "ms" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "median",
              "expr": "histogram_quantile(0.5, sum by (le) (rate(client_round_trip_ms_bucket{instance=~\"$instance\"}[$__rate_interval])))"
            },
            {
              "refId": "B",
              "legendFormat": "p99",
              "expr": "histogram_quantile(0.99, sum by (le) (rate(client_round_trip_ms_bucket{instance=~\"$instance\"}[$__rate_interval])))"
            }
          ]
        },
        {
          "id": 3, "type": "timeseries", "title": "Packet loss to players", "gridPos": { "x": 0, "y": 8, "w": 12, "h": 8 },
          "description": "Mean over all players of a server.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "percentunit" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "{{instance}}",
              "expr": "rate(client_loss_ratio_sum{instance=~\"$instance\"}[$__rate_interval]) / rate(client_loss_ratio_count{instance=~\"$instance\"}[$__rate_interval])"
            }
          ]
        },
        {
          "id": 4, "type": "timeseries", "title": "Ticks without input", "gridPos": { "x": 12, "y": 8, "w": 12, "h": 8 },
          "description": "Ticks in which a player's input was late or lost.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "rate(player_ticks_without_input_total{instance=~\"$instance\"}[$__rate_interval])", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 5, "type": "timeseries", "title": "Packets dropped", "gridPos": { "x": 0, "y": 16, "w": 12, "h": 8 },
          "description": "By reason. docs/runbook.md#troubleshooting explains the main ones.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "pps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (reason) (rate(packets_dropped_total{instance=~\"$instance\"}[$__rate_interval])) > 0", "legendFormat": "{{reason}}" }
          ]
        },
        {
          "id": 6, "type": "timeseries", "title": "Round-trip time between game servers", "gridPos": { "x": 12, "y": 16, "w": 12, "h": 8 },
          "description": "ServersFarApart fires after two minutes above 15 ms.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "ms" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "avg_inter_server_latency_ms{instance=~\"$instance\"}", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 7, "type": "timeseries", "title": "Relayed datagrams", "gridPos": { "x": 0, "y": 24, "w": 12, "h": 8 },
          "description": "Datagrams handled by the gateways' UDP relay, by outcome. Only to_player and to_server were forwarded.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "pps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (fate) (rate(gateway_relay_datagrams_total[$__rate_interval])) > 0", "legendFormat": "{{fate}}" }
          ]
        },
        {
          "id": 8, "type": "timeseries", "title": "Gateway requests", "gridPos": { "x": 12, "y": 24, "w": 12, "h": 8 },
          "description": "By HTTP status: 401 and 403 are denied, 429 is rate-limited, 503 is temporarily unavailable.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "reqps" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "{{http_response_status_code}}",
              "expr": "sum by (http_response_status_code) (rate(http_server_request_duration_count{job=\"gateway\"}[$__rate_interval]))"
            }
          ]
        },
        {
          "id": 9, "type": "timeseries", "title": "Slowest gateway routes (p95)", "gridPos": { "x": 0, "y": 32, "w": 12, "h": 8 },
          "description": "The five slowest routes. Password hashing is queued, so logins slow down during a burst.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "s" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "{{http_route}}",
              "expr": "topk(5, histogram_quantile(0.95, sum by (le, http_route) (rate(http_server_request_duration_bucket{job=\"gateway\", http_route!=\"\"}[$__rate_interval]))))"
            }
          ]
        },
        {
          "id": 10, "type": "timeseries", "title": "Failed calls between services", "gridPos": { "x": 12, "y": 32, "w": 12, "h": 8 },
          "description": "Calls that failed or timed out. The first failure of each kind is counted too, although a rate would miss it.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "short" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "{{instance}}",
              "expr": "sum by (instance) ((http_client_request_duration_count{error_type!=\"\"} unless http_client_request_duration_count offset $__rate_interval and on (instance) up offset $__rate_interval == 1) or increase(http_client_request_duration_count{error_type!=\"\"}[$__rate_interval])) > 0"
            }
          ]
        }
      ]
    }
  players.json: |
    {
      "uid": "planetary-players",
      "title": "Players",
      "description": "Player distribution, connections and rejected input.",
      "tags": ["planetary-survival"],
      "schemaVersion": 41,
      "editable": false,
      "graphTooltip": 1,
      "refresh": "10s",
      "time": { "from": "now-1h", "to": "now" },
      "links": [{ "type": "dashboards", "title": "Planetary Survival", "tags": ["planetary-survival"], "asDropdown": true, "keepTime": true }],
      "templating": {
        "list": [
          { "name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus" }
        ]
      },
      "panels": [
        {
          "id": 1, "type": "heatmap", "title": "Players per region", "gridPos": { "x": 0, "y": 0, "w": 24, "h": 8 },
          "description": "Distribution of regions by player count. High buckets are crowds; regions split from 40 players. The live map shows where they are.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "options": { "yAxis": { "unit": "none" } },
          "targets": [
            { "refId": "A", "expr": "sum by (le) (increase(coordinator_region_players_bucket[$__rate_interval]))", "legendFormat": "{{le}}", "format": "heatmap" }
          ]
        },
        {
          "id": 2, "type": "bargauge", "title": "Players per server", "gridPos": { "x": 0, "y": 8, "w": 12, "h": 8 },
          "description": "The current number of players.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "active_players", "legendFormat": "{{instance}}", "instant": true }
          ]
        },
        {
          "id": 3, "type": "timeseries", "title": "Players per region (p99)", "gridPos": { "x": 12, "y": 8, "w": 12, "h": 8 },
          "description": "99 % of regions have fewer players.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "histogram_quantile(0.99, sum by (le) (rate(coordinator_region_players_bucket[$__rate_interval])))", "legendFormat": "p99" }
          ]
        },
        {
          "id": 4, "type": "timeseries", "title": "Connections", "gridPos": { "x": 0, "y": 16, "w": 12, "h": 8 },
          "description": "Near a region boundary, a client holds a standby connection to a second server, so connections can exceed players.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum(connected_clients)", "legendFormat": "connections" },
            { "refId": "B", "expr": "sum(active_players)", "legendFormat": "players" }
          ]
        },
        {
          "id": 5, "type": "timeseries", "title": "Connections refused", "gridPos": { "x": 12, "y": 16, "w": 12, "h": 8 },
          "description": "By reason. Expired or reused tickets usually come from clients that reconnect late.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (reason) (rate(connections_refused_total[$__rate_interval])) > 0", "legendFormat": "{{reason}}" }
          ]
        },
        {
          "id": 6, "type": "timeseries", "title": "Rejected client input", "gridPos": { "x": 0, "y": 24, "w": 12, "h": 8 },
          "description": "Packets, inputs and poses rejected by validation, by reason. Constant rejections for one player suggest a modified client.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "sum by (reason) (rate(player_refusals_total[$__rate_interval])) > 0", "legendFormat": "{{reason}}" }
          ]
        }
      ]
    }
  servers.json: |
    {
      "uid": "planetary-servers",
      "title": "Game servers",
      "description": "Tick rate and resource usage of each game server.",
      "tags": ["planetary-survival"],
      "schemaVersion": 41,
      "editable": false,
      "graphTooltip": 1,
      "refresh": "10s",
      "time": { "from": "now-1h", "to": "now" },
      "links": [{ "type": "dashboards", "title": "Planetary Survival", "tags": ["planetary-survival"], "asDropdown": true, "keepTime": true }],
      "templating": {
        "list": [
          { "name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus" },
          {
            "name": "instance", "label": "Server", "type": "query", "datasource": { "type": "prometheus", "uid": "${datasource}" },
            "query": "label_values(server_fps_avg, instance)", "refresh": 2, "sort": 7, "multi": true, "includeAll": true, "allValue": ".*",
            "current": { "text": "All", "value": "$__all" }
          }
        ]
      },
      "panels": [
        {
          "id": 1, "type": "timeseries", "title": "Tick rate", "gridPos": { "x": 0, "y": 0, "w": 12, "h": 8 },
          "description": "Ticks per second. The target is 90; ServerSlow fires after two minutes below 85.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "server_fps_avg{instance=~\"$instance\"}", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 2, "type": "timeseries", "title": "Tick duration (p99)", "gridPos": { "x": 12, "y": 0, "w": 12, "h": 8 },
          "description": "The budget is 11.1 ms per tick.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "ms" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "{{instance}}",
              "expr": "histogram_quantile(0.99, sum by (le, instance) (rate(tick_duration_ms_bucket{instance=~\"$instance\"}[$__rate_interval])))"
            },
            {
              "refId": "B",
              "legendFormat": "{{instance}} physics",
              "expr": "histogram_quantile(0.99, sum by (le, instance) (rate(physics_step_ms_bucket{instance=~\"$instance\"}[$__rate_interval])))"
            }
          ]
        },
        {
          "id": 3, "type": "timeseries", "title": "CPU", "gridPos": { "x": 0, "y": 8, "w": 12, "h": 8 },
          "description": "Share of the cores available to the server. ServerBusy fires after five minutes above 80 %.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "percentunit" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "server_cpu_usage{instance=~\"$instance\"} / on (job, instance) dotnet_process_cpu_count", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 4, "type": "timeseries", "title": "Memory", "gridPos": { "x": 12, "y": 8, "w": 12, "h": 8 },
          "description": "The working set.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "decmbytes" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "server_memory_mb{instance=~\"$instance\"}", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 5, "type": "timeseries", "title": "Late and skipped ticks", "gridPos": { "x": 0, "y": 16, "w": 12, "h": 8 },
          "description": "A late tick started at least one period late. If more than three ticks are missed, they are skipped. Process and machine pauses show here.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "rate(ticks_late{instance=~\"$instance\"}[$__rate_interval])", "legendFormat": "{{instance}} late" },
            { "refId": "B", "expr": "rate(ticks_skipped{instance=~\"$instance\"}[$__rate_interval])", "legendFormat": "{{instance}} skipped" }
          ]
        },
        {
          "id": 6, "type": "timeseries", "title": "GC pauses", "gridPos": { "x": 12, "y": 16, "w": 12, "h": 8 },
          "description": "Share of the time in which the garbage collector paused the server.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "percentunit" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "rate(dotnet_gc_pause_time{job=\"game-server\", instance=~\"$instance\"}[$__rate_interval])", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 7, "type": "timeseries", "title": "Regions", "gridPos": { "x": 0, "y": 24, "w": 12, "h": 8 },
          "description": "Regions for which each server is authoritative.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "active_regions{instance=~\"$instance\"}", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 8, "type": "timeseries", "title": "Terrain chunks in memory", "gridPos": { "x": 12, "y": 24, "w": 12, "h": 8 },
          "description": "A chunk takes 64 KiB. At the limit of 4096, ticks fall back to computing terrain voxel by voxel.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "terrain_chunks_loaded{instance=~\"$instance\"}", "legendFormat": "{{instance}}" }
          ]
        }
      ]
    }
  transfers.json: |
    {
      "uid": "planetary-transfers",
      "title": "Transfers",
      "description": "Player transfers across region boundaries.",
      "tags": ["planetary-survival"],
      "schemaVersion": 41,
      "editable": false,
      "graphTooltip": 1,
      "refresh": "10s",
      "time": { "from": "now-1h", "to": "now" },
      "links": [{ "type": "dashboards", "title": "Planetary Survival", "tags": ["planetary-survival"], "asDropdown": true, "keepTime": true }],
      "templating": {
        "list": [
          { "name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus" },
          {
            "name": "instance", "label": "Server", "type": "query", "datasource": { "type": "prometheus", "uid": "${datasource}" },
            "query": "label_values(server_fps_avg, instance)", "refresh": 2, "sort": 7, "multi": true, "includeAll": true, "allValue": ".*",
            "current": { "text": "All", "value": "$__all" }
          }
        ]
      },
      "panels": [
        {
          "id": 1, "type": "timeseries", "title": "Transfers", "gridPos": { "x": 0, "y": 0, "w": 12, "h": 8 },
          "description": "Successful transfers, by source server.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "rate(authority_transfer_count{instance=~\"$instance\"}[$__rate_interval])", "legendFormat": "{{instance}}" }
          ]
        },
        {
          "id": 2, "type": "timeseries", "title": "Success rate", "gridPos": { "x": 12, "y": 0, "w": 12, "h": 8 },
          "description": "Share of transfers that succeeded. After a failure, the player is held at the boundary and the transfer is retried.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "percentunit" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "arrived",
              "expr": "1 / (1 + sum(rate(authority_transfer_failures{instance=~\"$instance\"}[$__rate_interval])) / sum(rate(authority_transfer_count{instance=~\"$instance\"}[$__rate_interval])))"
            }
          ]
        },
        {
          "id": 3, "type": "heatmap", "title": "Transfer duration", "gridPos": { "x": 0, "y": 8, "w": 24, "h": 8 },
          "description": "Time from the commit to the target's confirmation. Players notice more than 150 ms.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "none" }, "overrides": [] },
          "options": { "yAxis": { "unit": "ms" } },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "{{le}}",
              "format": "heatmap",
              "expr": "sum by (le) (increase(authority_transfer_duration_ms_bucket{instance=~\"$instance\"}[$__rate_interval]))"
            }
          ]
        },
        {
          "id": 4, "type": "timeseries", "title": "Transfer duration (p99)", "gridPos": { "x": 0, "y": 16, "w": 12, "h": 8 },
          "description": "By source server. TransfersSlow fires after two minutes above 150 ms.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "ms" }, "overrides": [] },
          "targets": [
            {
              "refId": "A",
              "legendFormat": "{{instance}}",
              "expr": "histogram_quantile(0.99, sum by (le, instance) (rate(authority_transfer_duration_ms_bucket{instance=~\"$instance\"}[$__rate_interval])))"
            }
          ]
        },
        {
          "id": 5, "type": "timeseries", "title": "Failed transfers", "gridPos": { "x": 12, "y": 16, "w": 12, "h": 8 },
          "description": "Transfers that were refused or aborted, by source server.",
          "datasource": { "type": "prometheus", "uid": "${datasource}" },
          "fieldConfig": { "defaults": { "unit": "cps" }, "overrides": [] },
          "targets": [
            { "refId": "A", "expr": "rate(authority_transfer_failures{instance=~\"$instance\"}[$__rate_interval]) > 0", "legendFormat": "{{instance}}" }
          ]
        }
      ]
    }
---
# Source: planetary-survival/charts/platform/templates/monitoring/grafana.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: grafana-datasources
  namespace: monitoring
  labels: { planetary-survival/role: grafana }
data:
  prometheus.yml: |
    # PROMETHEUS_URL is the address of Prometheus. PROMETHEUS_INTERVAL is its scrape interval (15s), which Grafana needs for rates and cannot detect.
    apiVersion: 1
    datasources:
      - name: Prometheus
        uid: prometheus
        type: prometheus
        access: proxy
        url: $PROMETHEUS_URL
        isDefault: true
        jsonData: { timeInterval: $PROMETHEUS_INTERVAL, httpMethod: POST }
---
# Source: planetary-survival/charts/platform/templates/monitoring/grafana.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: grafana-providers
  namespace: monitoring
  labels: { planetary-survival/role: grafana }
data:
  planetary-survival.yml: |
    # DASHBOARDS is the folder with the JSON files beside this one.
    apiVersion: 1
    providers:
      - name: Planetary Survival
        folder: Planetary Survival
        type: file
        allowUiUpdates: false
        options: { path: $DASHBOARDS }
---
# Source: planetary-survival/charts/platform/templates/monitoring/logs.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: fluent-bit
  namespace: monitoring
  labels: { planetary-survival/role: fluent-bit }
data:
  fluent-bit.yaml: |
    # The programs write one JSON object a line. Its fields become those of the record, beside `kubernetes`.
    pipeline:
      inputs:
        - name: tail
          tag: kube.*
          path: /var/log/containers/*_planetary-survival_*.log
          multiline.parser: docker, cri
          db: /positions/tail.db
          read_from_head: true
          mem_buf_limit: 20MB
          skip_long_lines: true
      filters:
        - { name: kubernetes, match: kube.*, merge_log: true, keep_log: false, annotations: false }
      outputs:
        - {"format":"json_lines","match":"kube.*","name":"stdout","retry_limit":"no_limits"}
---
# Source: planetary-survival/charts/platform/templates/monitoring/prometheus.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: prometheus
  namespace: monitoring
  labels: { planetary-survival/role: prometheus }
data:
  prometheus.yml: |
    global: { scrape_interval: 15s, evaluation_interval: 15s }
    rule_files: [alerts.yml, cluster.yml]
    alerting:
      alertmanagers: [{ static_configs: [{ targets: ["alertmanager:9093"] }] }]
    scrape_configs:
      - job_name: cockroachdb
        # Pods are asked by their addresses, which no certificate names.
        scheme: https
        tls_config: { insecure_skip_verify: true }
        metrics_path: /_status/vars
        kubernetes_sd_configs:
          - role: pod
            namespaces: { names: [planetary-survival] }
            selectors: [{ role: pod, label: "planetary-survival/role=cockroachdb" }]
        relabel_configs:
          - { source_labels: [__meta_kubernetes_pod_phase, __meta_kubernetes_pod_container_port_number], regex: "Running;8080", action: keep }
          - { source_labels: [__meta_kubernetes_pod_name], target_label: instance }
      - job_name: game-server
        kubernetes_sd_configs:
          - role: pod
            namespaces: { names: [planetary-survival] }
            selectors: [{ role: pod, label: "planetary-survival/role=game-server" }]
        relabel_configs:
          - { source_labels: [__meta_kubernetes_pod_phase, __meta_kubernetes_pod_container_port_number], regex: "Running;8081", action: keep }
          - { source_labels: [__meta_kubernetes_pod_name], target_label: instance }
      - job_name: gateway
        kubernetes_sd_configs:
          - role: pod
            namespaces: { names: [planetary-survival] }
            selectors: [{ role: pod, label: "planetary-survival/role=gateway" }]
        relabel_configs:
          - { source_labels: [__meta_kubernetes_pod_phase, __meta_kubernetes_pod_container_port_number], regex: "Running;8081", action: keep }
          - { source_labels: [__meta_kubernetes_pod_name], target_label: instance }
      - job_name: kube-state-metrics
        kubernetes_sd_configs:
          - role: pod
            namespaces: { names: [monitoring] }
            selectors: [{ role: pod, label: "planetary-survival/role=kube-state-metrics" }]
        relabel_configs:
          - { source_labels: [__meta_kubernetes_pod_phase, __meta_kubernetes_pod_container_port_number], regex: "Running;8080", action: keep }
          - { source_labels: [__meta_kubernetes_pod_name], target_label: instance }
      - job_name: mesh-coordinator
        kubernetes_sd_configs:
          - role: pod
            namespaces: { names: [planetary-survival] }
            selectors: [{ role: pod, label: "planetary-survival/role=mesh-coordinator" }]
        relabel_configs:
          - { source_labels: [__meta_kubernetes_pod_phase, __meta_kubernetes_pod_container_port_number], regex: "Running;8080", action: keep }
          - { source_labels: [__meta_kubernetes_pod_name], target_label: instance }
      - job_name: node-exporter
        kubernetes_sd_configs:
          - role: pod
            namespaces: { names: [monitoring] }
            selectors: [{ role: pod, label: "planetary-survival/role=node-exporter" }]
        relabel_configs:
          - { source_labels: [__meta_kubernetes_pod_phase, __meta_kubernetes_pod_container_port_number], regex: "Running;29100", action: keep }
          - { source_labels: [__meta_kubernetes_pod_name], target_label: instance }
      # Only for the free space of our volumes. A kubelet's certificate is often self-signed.
      - job_name: kubelet
        scheme: https
        tls_config: { insecure_skip_verify: true }
        authorization: { credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token }
        kubernetes_sd_configs: [{ role: node }]
        metric_relabel_configs:
          - { source_labels: [__name__, namespace], regex: "kubelet_volume_stats_.+;(planetary-survival|monitoring)", action: keep }
  alerts.yml: |
    # Alerting rules. Each alert has a section in docs/runbook.md and a test in one of the *.test.yml files.
    #
    # Prometheus must scrape the services as the jobs game-server, mesh-coordinator and gateway, with the service's name as `instance`, and the node
    # exporter that publishes the backup timestamp written by `ops verify --metrics`.
    #
    # critical: players are affected, or will be after one more failure; pages the operator. warning: investigate within the hour. info: no action needed.
    groups:
      - name: mesh
        rules:
          - alert: ServerDown
            expr: up{job=~"game-server|mesh-coordinator|gateway"} == 0
            for: 1m
            labels: { severity: critical }
            annotations:
              summary: "{{ $labels.instance }} has been unreachable for a minute."
  
          # A job has no targets, or a target exports none of its own metrics, so no other alert could fire for it.
          - alert: MetricsMissing
            expr: |
              absent(up{job="game-server"}) or absent(up{job="mesh-coordinator"}) or absent(up{job="gateway"})
                or (up{job=~"game-server|mesh-coordinator|gateway"} == 1 unless on (job, instance) health_check_status)
            for: 2m
            labels: { severity: critical }
            annotations:
              summary: "No metrics are received from {{ with $labels.instance }}{{ . }}{{ else }}any {{ $labels.job }}{{ end }}."
  
          - alert: NoLeader
            expr: (sum(coordinator_is_leader) or vector(0)) == 0 unless max(coordinator_standby) == 1
            for: 30s
            labels: { severity: critical }
            annotations:
              summary: "The coordinators have no leader: regions cannot fail over."
  
          # Only a standby cluster can report the loss of the cluster that has the world.
          - alert: ActiveMeshSilent
            expr: max(coordinator_active_mesh_silent_seconds) > 60
            labels: { severity: critical }
            annotations:
              summary: "The active mesh has not written to the database for {{ $value | humanizeDuration }}. This standby can take over."
  
          - alert: DatabaseAway
            expr: health_check_status{check="database"} < 2
            for: 30s
            labels: { severity: critical }
            annotations:
              summary: "{{ $labels.instance }} cannot use the database."
  
          # 1 is degraded, 0 is unhealthy. A game server that is starting or draining reports 0 for `mesh`, which is normal.
          - alert: Degraded
            expr: health_check_status{check!="database"} == 1 or health_check_status{check!~"database|mesh"} == 0
            for: 2m
            labels: { severity: warning }
            annotations:
              summary: "{{ $labels.instance }} is degraded; failing health check: {{ $labels.check }}."
  
          # A restarting server makes regions wait for its journal for a few seconds.
          - alert: RegionClosed
            expr: closed_regions{reason!="isolated"} > 0
            for: 1m
            labels: { severity: critical }
            annotations:
              summary: "{{ $labels.instance }} keeps {{ $value }} of its regions closed: {{ $labels.reason }}."
  
          - alert: StateIsolated
            expr: max by (kind) (coordinator_isolations{kind!="handler"}) > 0
            labels: { severity: critical }
            annotations:
              summary: "A {{ $labels.kind }} is isolated ({{ $value }} in all)."
  
          - alert: BuildExcluded
            expr: max(coordinator_excluded_servers{reason="bad_build"}) > 0
            labels: { severity: critical }
            annotations:
              summary: "A build keeps crashing. Its game servers ({{ $value }}) are not ready, which stops a rolling update."
  
          - alert: ServerExcluded
            expr: max by (reason) (coordinator_excluded_servers{reason!~"bad_build|trial"}) > 0
            labels: { severity: warning }
            annotations:
              summary: "Game servers ({{ $value }}) are excluded or on probation: {{ $labels.reason }}."
  
          - alert: PlannerStuck
            expr: increase(coordinator_planner_stalls_total[10m]) > 0
            labels: { severity: warning }
            annotations:
              summary: "The planner of {{ $labels.instance }} stopped, so it gave up the lead."
  
          - alert: LogLinesDropped
            expr: increase(log_lines_dropped_total[10m]) > 0
            labels: { severity: warning }
            annotations:
              summary: "{{ $labels.instance }} drops log lines, because its output is not read."
  
          - alert: WorldClockOff
            expr: max(abs(world_clock_offset_seconds)) > 60
            for: 1m
            labels: { severity: warning }
            annotations:
              summary: "The world's time differs from that of most machines by {{ $value | humanizeDuration }}. If their clocks are right, run 'ops clock confirm'."
  
          - alert: ClockWrong
            expr: abs(clock_offset_seconds) > 2
            for: 1m
            labels: { severity: warning }
            annotations:
              summary: "The clock of {{ $labels.instance }} is off by {{ $value | humanizeDuration }}."
  
          - alert: DatabaseClockWrong
            expr: max(abs(database_clock_offset_seconds)) > 2
            for: 1m
            labels: { severity: warning }
            annotations:
              summary: "The database's clock is off by {{ $value | humanizeDuration }}."
  
          # Fencing rejected the write, so no data is damaged.
          - alert: FenceRefused
            expr: increase(fence_refusals_total[10m]) > 0
            labels: { severity: info }
            annotations:
              summary: "Fencing rejected a database write by {{ $labels.instance }} for a region that has a newer owner."
  
      - name: play
        rules:
          - alert: ServerSlow
            expr: server_fps_avg < 85
            for: 2m
            labels: { severity: critical }
            annotations:
              summary: "{{ $labels.instance }} runs at {{ $value | printf `%.0f` }} ticks per second instead of 90."
  
          - alert: ServerBusy
            expr: server_cpu_usage / on (job, instance) dotnet_process_cpu_count > 0.8
            for: 5m
            labels: { severity: warning }
            annotations:
              summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its CPU."
  
          - alert: ServersFarApart
            expr: avg_inter_server_latency_ms > 15
            for: 2m
            labels: { severity: warning }
            annotations:
              summary: "{{ $labels.instance }} has a round-trip time of {{ $value | printf `%.0f` }} ms to other game servers."
  
          - alert: TransfersFail
            expr: |
              increase(authority_transfer_failures[5m]) > 10
                and increase(authority_transfer_failures[5m]) > 0.05 * increase(authority_transfer_count[5m])
            for: 1m
            labels: { severity: warning }
            annotations:
              summary: "{{ $value | printf `%.0f` }} player transfers from {{ $labels.instance }} failed in 5 minutes."
  
          # Of fewer than 100 transfers, the p99 is the slowest one. Prometheus 3 writes the bound as "150.0".
          - alert: TransfersSlow
            expr: >-
              histogram_quantile(0.99, sum by (job, instance, le) (rate(authority_transfer_duration_ms_bucket[5m]))) > 150
                and sum by (job, instance) (increase(authority_transfer_duration_ms_bucket{le="+Inf"}[5m]))
                - sum by (job, instance) (increase(authority_transfer_duration_ms_bucket{le=~"150|150.0"}[5m])) > 3
            for: 2m
            labels: { severity: warning }
            annotations:
              summary: "The p99 duration of player transfers from {{ $labels.instance }} is {{ $value | printf `%.0f` }} ms."
  
          - alert: SnapshotsDropped
            expr: rate(packets_dropped_total{reason="sending_behind"}[1m]) > 1
            for: 2m
            labels: { severity: warning }
            annotations:
              summary: "{{ $labels.instance }} drops {{ $value | printf `%.0f` }} state snapshots per second because its sender is behind."
  
      - name: safety
        rules:
          # 16 MiB is a quarter of the journal's queue limit. A server with few players never reaches it, so a backlog of two seconds of writes also fires.
          - alert: JournalBehind
            expr: journal_backlog_bytes > 16 * 1024 * 1024 or journal_backlog_bytes > 2 * rate(journal_bytes_total[1m])
            for: 30s
            labels: { severity: warning }
            annotations:
              summary: "The disk of {{ $labels.instance }} is too slow: the journal backlog is {{ $value | humanize1024 }}B."
  
          - alert: CheckpointLost
            expr: increase(checkpoints_lost_total[15m]) > 0
            labels: { severity: critical }
            annotations:
              summary: "The database has lost committed checkpoints of {{ $labels.instance }}, which has rewritten its regions."
  
          - alert: ApiKeyExpires
            expr: min by (id, name) (gateway_api_key_seconds_left) < 14 * 86400
            labels: { severity: warning }
            annotations:
              summary: "The API key {{ $labels.id }} ({{ $labels.name }}) is in use, and has less than 14 days left."
  
          - alert: RegionFull
            expr: max by (region, kind) (region_contents) > 950
            for: 1h
            labels: { severity: warning }
            annotations:
              summary: "Region {{ $labels.region }} holds {{ $value }} {{ $labels.kind }}."
  
          - alert: GameHandlerFails
            expr: increase(game_handler_failures_total[15m]) > 0
            labels: { severity: warning }
            annotations:
              summary: "The game's handler {{ $labels.handler }} fails on {{ $labels.instance }}."
  
          - alert: GameHandlerOff
            expr: max(coordinator_isolations{kind="handler"}) > 0
            labels: { severity: info }
            annotations:
              summary: "An operator has switched off {{ $value }} of the game's handlers."
  
          - alert: GameWorkStuck
            expr: max by (message) (game_late_seconds) > 120
            for: 1m
            labels: { severity: warning }
            annotations:
              summary: "The oldest timer or message {{ $labels.message }} is {{ $value | humanizeDuration }} late."
  
          - alert: GameBacklogFull
            expr: max by (kind) (game_backlog_share) > 0.9
            for: 10m
            labels: { severity: warning }
            annotations:
              summary: "A region uses {{ $value | humanizePercentage }} of its room for {{ $labels.kind }}."
  
          - alert: BackupOld
            expr: time() - max(backup_last_success_timestamp_seconds) > 26 * 3600
            labels: { severity: warning }
            annotations:
              summary: "The newest verified backup is {{ $value | humanizeDuration }} old."
  
          # A new mesh has one day to produce its first backup.
          - alert: BackupMissing
            expr: absent(backup_last_success_timestamp_seconds)
            for: 1d
            labels: { severity: warning }
            annotations:
              summary: "No verified backup exists."
  
          - alert: CertificateExpires
            expr: gateway_certificate_expiry_timestamp_seconds - time() < 14 * 24 * 3600
            labels: { severity: warning }
            annotations:
              summary: "The TLS certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
  
      # cluster.yml adds the database's and the chart's other volumes to data_volume_free_bytes and data_volume_size_bytes.
      - name: disks
        rules:
          # A journal or Raft log needs a few GB, so at most 200 GiB of its disk count: 100 GB are plenty, on a laptop's 1 TB too.
          # last_over_time keeps an alert firing while its service restarts.
          - record: data_volume_headroom_ratio
            expr: |
              last_over_time(data_volume_free_bytes[15m]) / (
                clamp_max(last_over_time(data_volume_size_bytes{job=~"game-server|mesh-coordinator"}[15m]), 200 * 1024 ^ 3)
                  or last_over_time(data_volume_size_bytes[15m]))
  
          # The trends compare peaks of free space, which hides journal rotation and compactions. They have no value until there is enough
          # history, or while nothing is lost. A whole day cancels the daily cycle of load.
          - record: data_volume_days_left
            expr: |
              max_over_time(data_volume_free_bytes[1h])
                / (max_over_time(data_volume_free_bytes[1h] offset 1d) - max_over_time(data_volume_free_bytes[1h]) > 0)
  
          - record: data_volume_hours_left
            expr: |
              0.5 * last_over_time(data_volume_free_bytes[10m])
                / (max_over_time(data_volume_free_bytes[10m] offset 30m) - max_over_time(data_volume_free_bytes[10m]) > 0)
  
          # Both alerts have hysteresis: the line with ALERTS keeps them firing up to a higher limit.
          - alert: DiskFilling
            expr: |
              last_over_time(data_volume_free_bytes[15m]) and data_volume_headroom_ratio < 0.5 and (
                data_volume_headroom_ratio < 0.15
                  or data_volume_days_left < 4
                  or (data_volume_headroom_ratio < 0.2 or data_volume_days_left < 7)
                    and on (job, instance) ALERTS{alertname="DiskFilling", alertstate="firing"})
            for: 30m
            labels: { severity: warning }
            annotations:
              summary: "The disk of {{ $labels.instance }} is low on space or will be full within days: {{ $value | humanize1024 }}B are free."
  
          # The trend must have held 45 minutes ago too, so that one large write of up to 15 minutes pages nobody.
          - alert: DiskAlmostFull
            expr: |
              last_over_time(data_volume_free_bytes[15m]) and data_volume_headroom_ratio < 0.5 and (
                data_volume_headroom_ratio < 0.05
                  or data_volume_hours_left < 4 and data_volume_hours_left offset 45m < 6
                  or (data_volume_headroom_ratio < 0.08 or min_over_time(data_volume_hours_left[30m]) < 8)
                    and on (job, instance) ALERTS{alertname="DiskAlmostFull", alertstate="firing"})
            for: 5m
            labels: { severity: critical }
            annotations:
              summary: "The disk of {{ $labels.instance }} is almost full or will be within hours: {{ $value | humanize1024 }}B are free."
  cluster.yml: |
    # Rules for Kubernetes only, based on kube-state-metrics, CockroachDB and the kubelets. cluster.test.yml and disks.test.yml have the tests.
    groups:
      - name: cluster
        rules:
          # The restore drill verifies the newest backup, however old it is. So the earlier of the two timestamps counts, and only if both jobs have succeeded.
          - record: backup_last_success_timestamp_seconds
            expr: |
              min(kube_cronjob_status_last_successful_time{cronjob=~"backup-daily|restore-drill"})
                and count(count by (cronjob) (kube_cronjob_status_last_successful_time{cronjob=~"backup-daily|restore-drill"})) == 2
  
          - alert: HourlyBackupsFail
            expr: time() - max(kube_cronjob_status_last_successful_time{cronjob="backup-hourly"}) > 90 * 60
            labels: { severity: warning }
            annotations:
              summary: "The hourly backup has not succeeded for 90 minutes: a restore would lose more than an hour."
  
          # An unscheduled pod has no scrape target, so ServerDown cannot fire for it.
          - alert: PodsMissing
            expr: max by (statefulset) (kube_statefulset_replicas - kube_statefulset_status_replicas_ready) > 0
            for: 10m
            labels: { severity: warning }
            annotations:
              summary: "StatefulSet {{ $labels.statefulset }} is short of ready pods by {{ $value }}."
  
          # The metric is 0 without a licence and negative after its end. A single node is never throttled.
          - alert: DatabaseLicenceEnding
            expr: min(seconds_until_enterprise_license_expiry) < 21 * 86400 and count(seconds_until_enterprise_license_expiry) > 1
            for: 1h
            labels: { severity: warning }
            annotations:
              summary: "CockroachDB's licence is missing, has expired or expires within three weeks: the database will be throttled."
  
      # More volumes for the disk alerts of alerts.yml. Kubelets count only for pods that do not measure their own volume, so that a disk has
      # one alert. Prometheus fills its own up to its retention size. A store that CockroachDB has not measured yet has a capacity of 0.
      - name: volumes
        rules:
          - record: data_volume_free_bytes
            expr: |
              min by (namespace, job, instance) (capacity_available{job="cockroachdb"} and capacity{job="cockroachdb"} > 0)
                or min by (namespace, instance) (label_replace(
                  kubelet_volume_stats_available_bytes{
                    persistentvolumeclaim=~"data-(backup-store|redis|alertmanager|grafana|elasticsearch)-[0-9]+"},
                  "instance", "$1", "persistentvolumeclaim", "data-(.+)"))
  
          - record: data_volume_size_bytes
            expr: |
              min by (namespace, job, instance) (capacity{job="cockroachdb"} > 0)
                or min by (namespace, instance) (label_replace(
                  kubelet_volume_stats_capacity_bytes{
                    persistentvolumeclaim=~"data-(backup-store|redis|alertmanager|grafana|elasticsearch)-[0-9]+"},
                  "instance", "$1", "persistentvolumeclaim", "data-(.+)"))
---
# Source: planetary-survival/charts/platform/templates/stores/backups.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: backup-access
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
data: { "3017ea878ebcca50": "" }
---
# Source: planetary-survival/charts/platform/templates/stores/redis.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis
  namespace: planetary-survival
  labels: { planetary-survival/role: redis }
data:
  haproxy.cfg: |
    # Leads to whichever Redis has a replica that follows it: that is the master, and not one that only believes so. TLS passes through.
    global
      maxconn 4096
  
    listen master
      bind :6380
      mode tcp
      timeout connect 2s
      timeout check 2s
      timeout client 5m
      timeout server 5m
      option tcp-check
      tcp-check send "AUTH ${REDISCLI_AUTH}\r\n"
      tcp-check expect string +OK
      tcp-check send "INFO replication\r\nQUIT\r\n"
      tcp-check expect string state=online
      default-server check check-ssl ca-file /trust/ca.crt inter 1s fall 2 rise 1 on-marked-down shutdown-sessions
      server redis-0 redis-0-service:6379
      server redis-1 redis-1-service:6379
      server redis-2 redis-2-service:6379
  
    frontend probe
      bind :6381
      mode http
      timeout client 5s
      monitor-uri /
  redis.sh: |
    # Starts a pod's Redis ("server") or its sentinel ("sentinel"). The master is whom the sentinels name; as long as there are none, it is the first pod.
    set -eu
    : "${REDISCLI_AUTH:?The secret cache-password is empty.}"
    self=$POD-service
    master=redis-0-service
    for other in 0 1 2; do
      named=$(timeout 2 redis-cli --tls --cacert /trust/ca.crt -h "redis-$other-service" -p 26379 sentinel get-master-addr-by-name planet | head -n 1)
      case $named in redis-*) master=$named && break ;; esac
    done
  
    # Both write what they learn into their file.
    file=/tmp/$1.conf
    cat >"$file" <<END
    port 0
    tls-cert-file /trust/tls.crt
    tls-key-file /trust/tls.key
    tls-ca-cert-file /trust/ca.crt
    tls-auth-clients no
    tls-replication yes
    requirepass $REDISCLI_AUTH
    END
  
    if [ "$1" = sentinel ]; then
      # With another id after each start, the others would count ever more sentinels, and find no majority.
      cat >>"$file" <<END
    tls-port 26379
    dir /tmp
    sentinel myid $(printf %040d "${POD##*-}")
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    sentinel announce-ip $self
    sentinel monitor planet $master 6379 2
    sentinel auth-pass planet $REDISCLI_AUTH
    sentinel down-after-milliseconds planet 5000
    sentinel failover-timeout planet 10000
    END
      exec redis-server "$file" --sentinel
    fi
  
    cat >>"$file" <<END
    tls-port 6379
    dir /data
    save 60 1
    appendonly yes
    masterauth $REDISCLI_AUTH
    replica-announce-ip $self
    min-replicas-to-write 1
    END
    [ "$master" = "$self" ] || echo "replicaof $master 6379" >>"$file"
    exec redis-server "$file"
---
# Source: planetary-survival/templates/game-server/config.yaml
apiVersion: "v1"
data:
  OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
  ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
  Mesh__Name: "game-server"
  HTTP_PORTS: "8080"
  Endpoints__Host: "*"
  Endpoints__Game: "7777"
  Endpoints__LiteNetLibOffset: "3"
  Endpoints__Query: "7778"
  Endpoints__Gossip: "7946"
  Endpoints__Http: "8080"
  Endpoints__Telemetry: "8081"
  Endpoints__Grpc: "9090"
  Journal__Folder: "/data/journal"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "game-server"
    app.kubernetes.io/instance: "planet"
  name: "game-server-config"
  namespace: "planetary-survival"
---
# Source: planetary-survival/templates/gateway/config.yaml
apiVersion: "v1"
data:
  OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
  ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
  Mesh__Name: "gateway"
  HTTP_PORTS: "8080"
  Endpoints__Host: "*"
  Endpoints__Http: "8080"
  Endpoints__Https: "8443"
  Endpoints__Edge: "7777"
  Endpoints__LiteNetLibOffset: "3"
  Endpoints__Telemetry: "8081"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "planet"
  name: "gateway-config"
  namespace: "planetary-survival"
---
# Source: planetary-survival/templates/mesh-coordinator/config.yaml
apiVersion: "v1"
data:
  OTEL_DOTNET_EXPERIMENTAL_OTLP_RETRY: "in_memory"
  ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
  Mesh__Name: "mesh-coordinator"
  HTTP_PORTS: "8080"
  Endpoints__Host: "*"
  Endpoints__Http: "8080"
  Endpoints__Grpc: "9090"
  Endpoints__Gossip: "7946"
  Raft__DataFolder: "/data/raft"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "mesh-coordinator"
    app.kubernetes.io/instance: "planet"
  name: "mesh-coordinator-config"
  namespace: "planetary-survival"
---
# Source: planetary-survival/charts/platform/templates/cluster/classes.yaml
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: fast-ssd }
provisioner: ebs.csi.aws.com
parameters: {"encrypted":"true","iops":"3000","throughput":"125","type":"gp3"}
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
reclaimPolicy: Retain
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: planetary-survival-prometheus }
rules:
  - apiGroups:
    - ""
    resources:
    - nodes
    - nodes/metrics
    verbs:
    - get
    - list
    - watch
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: planetary-survival-prometheus }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: planetary-survival-prometheus }
subjects: [{ kind: ServiceAccount, name: prometheus, namespace: monitoring }]
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: mesh-coordinator, namespace: planetary-survival }
rules:
  - apiGroups:
    - apps
    resourceNames:
    - game-server
    resources:
    - statefulsets/scale
    verbs:
    - get
    - patch
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - watch
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: prometheus, namespace: planetary-survival }
rules:
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - list
    - watch
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: prometheus, namespace: monitoring }
rules:
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - list
    - watch
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: kube-state-metrics, namespace: planetary-survival }
rules:
  - apiGroups:
    - ""
    resources:
    - pods
    - persistentvolumeclaims
    verbs:
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - deployments
    - statefulsets
    verbs:
    - list
    - watch
  - apiGroups:
    - batch
    resources:
    - cronjobs
    verbs:
    - list
    - watch
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: fluent-bit, namespace: planetary-survival }
rules:
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - get
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: mesh-coordinator, namespace: planetary-survival }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: mesh-coordinator }
subjects: [{ kind: ServiceAccount, name: mesh-coordinator, namespace: planetary-survival }]
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: prometheus, namespace: planetary-survival }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: prometheus }
subjects: [{ kind: ServiceAccount, name: prometheus, namespace: monitoring }]
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: prometheus, namespace: monitoring }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: prometheus }
subjects: [{ kind: ServiceAccount, name: prometheus, namespace: monitoring }]
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: kube-state-metrics, namespace: planetary-survival }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: kube-state-metrics }
subjects: [{ kind: ServiceAccount, name: kube-state-metrics, namespace: monitoring }]
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: fluent-bit, namespace: planetary-survival }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: fluent-bit }
subjects: [{ kind: ServiceAccount, name: fluent-bit, namespace: monitoring }]
---
# Source: planetary-survival/charts/platform/templates/front/doors.yaml
apiVersion: v1
kind: Service
metadata:
  name: game-server-lb
  namespace: planetary-survival
  labels: { planetary-survival/role: gateway }
  annotations: {}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  selector: { planetary-survival/role: gateway }
  ports: [{"name":"edge","port":7777,"protocol":"UDP"}]
---
# Source: planetary-survival/charts/platform/templates/front/doors.yaml
apiVersion: v1
kind: Service
metadata:
  name: gateway-lb
  namespace: planetary-survival
  labels: { planetary-survival/role: gateway }
  annotations: {}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  selector: { planetary-survival/role: gateway }
  ports: [{"name":"https","port":443,"targetPort":8443}]
---
# Source: planetary-survival/charts/platform/templates/front/doors.yaml
apiVersion: v1
kind: Service
metadata:
  name: game-server-query
  namespace: planetary-survival
  labels: { planetary-survival/role: game-server }
spec:
  type: NodePort
  externalTrafficPolicy: Local
  sessionAffinity: ClientIP
  selector: { planetary-survival/role: game-server }
  ports:
    - { name: query-tcp, protocol: TCP, port: 7778 }
    - { name: query-udp, protocol: UDP, port: 7778 }
---
# Source: planetary-survival/charts/platform/templates/mesh/coordinators.yaml
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-0-service
  namespace: planetary-survival
  labels: { planetary-survival/role: mesh-coordinator }
  annotations: {"argocd.argoproj.io/sync-options":"Prune=false","kustomize.toolkit.fluxcd.io/prune":"disabled"}
spec:
  publishNotReadyAddresses: true
  selector: { planetary-survival/role: mesh-coordinator, statefulset.kubernetes.io/pod-name: mesh-coordinator-0 }
  ports: [{ name: http, port: 8080 }, { name: grpc, port: 9090 }, { name: raft, port: 7946 }, { name: gossip, port: 7946, protocol: UDP }]
---
# Source: planetary-survival/charts/platform/templates/mesh/coordinators.yaml
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-1-service
  namespace: planetary-survival
  labels: { planetary-survival/role: mesh-coordinator }
  annotations: {"argocd.argoproj.io/sync-options":"Prune=false","kustomize.toolkit.fluxcd.io/prune":"disabled"}
spec:
  publishNotReadyAddresses: true
  selector: { planetary-survival/role: mesh-coordinator, statefulset.kubernetes.io/pod-name: mesh-coordinator-1 }
  ports: [{ name: http, port: 8080 }, { name: grpc, port: 9090 }, { name: raft, port: 7946 }, { name: gossip, port: 7946, protocol: UDP }]
---
# Source: planetary-survival/charts/platform/templates/mesh/coordinators.yaml
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-2-service
  namespace: planetary-survival
  labels: { planetary-survival/role: mesh-coordinator }
  annotations: {"argocd.argoproj.io/sync-options":"Prune=false","kustomize.toolkit.fluxcd.io/prune":"disabled"}
spec:
  publishNotReadyAddresses: true
  selector: { planetary-survival/role: mesh-coordinator, statefulset.kubernetes.io/pod-name: mesh-coordinator-2 }
  ports: [{ name: http, port: 8080 }, { name: grpc, port: 9090 }, { name: raft, port: 7946 }, { name: gossip, port: 7946, protocol: UDP }]
---
# Source: planetary-survival/charts/platform/templates/mesh/coordinators.yaml
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-3-service
  namespace: planetary-survival
  labels: { planetary-survival/role: mesh-coordinator }
  annotations: {"argocd.argoproj.io/sync-options":"Prune=false","kustomize.toolkit.fluxcd.io/prune":"disabled"}
spec:
  publishNotReadyAddresses: true
  selector: { planetary-survival/role: mesh-coordinator, statefulset.kubernetes.io/pod-name: mesh-coordinator-3 }
  ports: [{ name: http, port: 8080 }, { name: grpc, port: 9090 }, { name: raft, port: 7946 }, { name: gossip, port: 7946, protocol: UDP }]
---
# Source: planetary-survival/charts/platform/templates/mesh/coordinators.yaml
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-4-service
  namespace: planetary-survival
  labels: { planetary-survival/role: mesh-coordinator }
  annotations: {"argocd.argoproj.io/sync-options":"Prune=false","kustomize.toolkit.fluxcd.io/prune":"disabled"}
spec:
  publishNotReadyAddresses: true
  selector: { planetary-survival/role: mesh-coordinator, statefulset.kubernetes.io/pod-name: mesh-coordinator-4 }
  ports: [{ name: http, port: 8080 }, { name: grpc, port: 9090 }, { name: raft, port: 7946 }, { name: gossip, port: 7946, protocol: UDP }]
---
# Source: planetary-survival/charts/platform/templates/monitoring/alertmanager.yaml
apiVersion: v1
kind: Service
metadata:
  name: alertmanager
  namespace: monitoring
  labels: { planetary-survival/role: alertmanager }
spec:
  selector: { planetary-survival/role: alertmanager }
  ports: [{ name: http, port: 9093 }]
---
# Source: planetary-survival/charts/platform/templates/monitoring/alertmanager.yaml
apiVersion: v1
kind: Service
metadata:
  name: alertmanager-headless
  namespace: monitoring
  labels: { planetary-survival/role: alertmanager }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { planetary-survival/role: alertmanager } }
---
# Source: planetary-survival/charts/platform/templates/monitoring/grafana.yaml
apiVersion: v1
kind: Service
metadata:
  name: grafana
  namespace: monitoring
  labels: { planetary-survival/role: grafana }
spec:
  selector: { planetary-survival/role: grafana }
  ports: [{ name: http, port: 3000 }]
---
# Source: planetary-survival/charts/platform/templates/monitoring/grafana.yaml
apiVersion: v1
kind: Service
metadata:
  name: grafana-headless
  namespace: monitoring
  labels: { planetary-survival/role: grafana }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { planetary-survival/role: grafana } }
---
# Source: planetary-survival/charts/platform/templates/monitoring/prometheus.yaml
apiVersion: v1
kind: Service
metadata:
  name: prometheus
  namespace: monitoring
  labels: { planetary-survival/role: prometheus }
spec:
  selector: { planetary-survival/role: prometheus }
  ports: [{ name: http, port: 9090 }]
---
# Source: planetary-survival/charts/platform/templates/monitoring/prometheus.yaml
apiVersion: v1
kind: Service
metadata:
  name: prometheus-headless
  namespace: monitoring
  labels: { planetary-survival/role: prometheus }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { planetary-survival/role: prometheus } }
---
# Source: planetary-survival/charts/platform/templates/stores/cockroachdb.yaml
apiVersion: v1
kind: Service
metadata:
  name: cockroachdb-public
  namespace: planetary-survival
  labels: { planetary-survival/role: cockroachdb }
spec:
  selector: { planetary-survival/role: cockroachdb }
  ports: [{ name: sql, port: 26257 }, { name: http, port: 8080 }]
---
# Source: planetary-survival/charts/platform/templates/stores/cockroachdb.yaml
apiVersion: v1
kind: Service
metadata:
  name: cockroachdb-headless
  namespace: planetary-survival
  labels: { planetary-survival/role: cockroachdb }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { planetary-survival/role: cockroachdb } }
---
# Source: planetary-survival/charts/platform/templates/stores/redis.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-master
  namespace: planetary-survival
  labels: { planetary-survival/role: redis }
spec:
  selector: { planetary-survival/role: redis }
  ports: [{ name: redis, port: 6379, targetPort: 6380 }]
---
# Source: planetary-survival/charts/platform/templates/stores/redis.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-0-service
  namespace: planetary-survival
  labels: { planetary-survival/role: redis }
spec:
  publishNotReadyAddresses: true
  selector: { planetary-survival/role: redis, statefulset.kubernetes.io/pod-name: redis-0 }
  ports: [{ name: redis, port: 6379 }, { name: sentinel, port: 26379 }]
---
# Source: planetary-survival/charts/platform/templates/stores/redis.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-1-service
  namespace: planetary-survival
  labels: { planetary-survival/role: redis }
spec:
  publishNotReadyAddresses: true
  selector: { planetary-survival/role: redis, statefulset.kubernetes.io/pod-name: redis-1 }
  ports: [{ name: redis, port: 6379 }, { name: sentinel, port: 26379 }]
---
# Source: planetary-survival/charts/platform/templates/stores/redis.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-2-service
  namespace: planetary-survival
  labels: { planetary-survival/role: redis }
spec:
  publishNotReadyAddresses: true
  selector: { planetary-survival/role: redis, statefulset.kubernetes.io/pod-name: redis-2 }
  ports: [{ name: redis, port: 6379 }, { name: sentinel, port: 26379 }]
---
# Source: planetary-survival/charts/platform/templates/stores/redis.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-headless
  namespace: planetary-survival
  labels: { planetary-survival/role: redis }
spec: { clusterIP: None, publishNotReadyAddresses: true, selector: { planetary-survival/role: redis } }
---
# Source: planetary-survival/templates/game-server/service.yaml
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "game-server"
    app.kubernetes.io/instance: "planet"
  name: "game-server-headless"
  namespace: "planetary-survival"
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
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "game-server"
    app.kubernetes.io/instance: "planet"
    planetary-survival/role: "game-server"
  type: "ClusterIP"
---
# Source: planetary-survival/templates/gateway/service.yaml
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "planet"
  name: "gateway-service"
  namespace: "planetary-survival"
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
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "planet"
    planetary-survival/role: "gateway"
  type: "ClusterIP"
---
# Source: planetary-survival/templates/mesh-coordinator/mesh-coordinator.yaml
apiVersion: "v1"
kind: "Service"
metadata:
  name: "mesh-coordinator"
  namespace: "planetary-survival"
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
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "mesh-coordinator"
    app.kubernetes.io/instance: "planet"
    planetary-survival/role: "mesh-coordinator"
  type: "ClusterIP"
---
# Source: planetary-survival/templates/mesh-coordinator/service.yaml
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "mesh-coordinator"
    app.kubernetes.io/instance: "planet"
  name: "mesh-coordinator-headless"
  namespace: "planetary-survival"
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
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "mesh-coordinator"
    app.kubernetes.io/instance: "planet"
    planetary-survival/role: "mesh-coordinator"
  type: "ClusterIP"
---
# Source: planetary-survival/charts/platform/templates/monitoring/exporters.yaml
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node-exporter
  namespace: monitoring
  labels: { planetary-survival/role: node-exporter }
spec:
  selector: { matchLabels: { planetary-survival/role: node-exporter } }
  template:
    metadata:
      labels: { planetary-survival/role: node-exporter }
    spec:
      serviceAccountName: node-exporter
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: node-exporter
          image: docker.io/prom/node-exporter:v1.12.1
          imagePullPolicy: IfNotPresent
          resources:
            requests: { cpu: "20m", memory: 64Mi }
            limits: { cpu: "1", memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          args: [--path.rootfs=/host, "--web.listen-address=[$(NODE)]:29100"]
          env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }]
          ports: [{ name: http, containerPort: 29100 }]
          volumeMounts: [{ name: host, mountPath: /host, readOnly: true, mountPropagation: HostToContainer }]
      hostNetwork: true
      hostPID: true
      tolerations: [{ operator: Exists }]
      volumes: [{ name: host, hostPath: { path: / } }]
---
# Source: planetary-survival/charts/platform/templates/monitoring/logs.yaml
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: fluent-bit
  namespace: monitoring
  labels: { planetary-survival/role: fluent-bit }
spec:
  selector: { matchLabels: { planetary-survival/role: fluent-bit } }
  template:
    metadata:
      labels: { planetary-survival/role: fluent-bit }
      annotations: { planetary-survival/settings: "ba7f5a2b04ee1b7b7f1255408c85084d97881a322bce71d41deae9f0b79599fc" }
    spec:
      serviceAccountName: fluent-bit
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: fluent-bit
          image: docker.io/fluent/fluent-bit:5.1.1
          imagePullPolicy: IfNotPresent
          resources:
            requests: { cpu: "20m", memory: 64Mi }
            limits: { cpu: "1", memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
            runAsNonRoot: false
            runAsUser: 0
          command: [/fluent-bit/bin/fluent-bit, --config=/files/fluent-bit.yaml]
          volumeMounts: [{ name: files, mountPath: /files }, { name: logs, mountPath: /var/log, readOnly: true }, { name: positions, mountPath: /positions }]
      tolerations: [{ operator: Exists }]
      volumes:
        - { name: files, configMap: { name: fluent-bit } }
        - { name: logs, hostPath: { path: /var/log } }
        - { name: positions, hostPath: { path: /var/lib/fluent-bit-planetary-survival, type: DirectoryOrCreate } }
---
# Source: planetary-survival/charts/platform/templates/monitoring/exporters.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kube-state-metrics
  namespace: monitoring
  labels: { planetary-survival/role: kube-state-metrics }
spec:
  selector: { matchLabels: { planetary-survival/role: kube-state-metrics } }
  template:
    metadata:
      labels: { planetary-survival/role: kube-state-metrics }
    spec:
      serviceAccountName: kube-state-metrics
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: kube-state-metrics
          image: registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.17.0
          imagePullPolicy: IfNotPresent
          resources:
            requests: { cpu: "20m", memory: 64Mi }
            limits: { cpu: "1", memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          args: [--namespaces=planetary-survival, "--resources=pods,persistentvolumeclaims,deployments,statefulsets,cronjobs"]
          ports: [{ name: http, containerPort: 8080 }]
          readinessProbe: { httpGet: { path: /healthz, port: http } }
---
# Source: planetary-survival/templates/gateway/deployment.yaml
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "planet"
    planetary-survival/release: "3"
  name: "gateway"
  namespace: "planetary-survival"
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "planetary-survival"
      app.kubernetes.io/component: "gateway"
      app.kubernetes.io/instance: "planet"
      planetary-survival/release: "3"
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      annotations:
        planetary-survival/settings: "72cf446c7c7c56db3a376dd650d2f311f6b936eb591e1bbdc39d8d8bdae59c45"
        planetary-survival/monitoring: "helm monitoring"
      labels:
        app.kubernetes.io/name: "planetary-survival"
        app.kubernetes.io/component: "gateway"
        app.kubernetes.io/instance: "planet"
        planetary-survival/role: "gateway"
        planetary-survival/release: "3"
    spec:
      containers:
        - env:
            - name: "Mesh__Name"
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.name"
            - name: "OTEL_EXPORTER_OTLP_ENDPOINT"
              value: ""
            - name: "Gateway__CertificateFile"
              value: "/certificate/tls.crt"
            - name: "Gateway__KeyFile"
              value: "/certificate/tls.key"
            - name: "Gateway__Domain"
              value: "planetary-survival.example.com"
            - name: "Edge__Always"
              value: "true"
            - name: "Edge__Host"
              value: "play.planetary-survival.example.com"
            - name: "Edge__LingerMax"
              value: "00:02:00"
            - name: "SSL_CERT_FILE"
              value: "/trust/ca.crt"
            - name: "Secrets__Folder"
              value: "/secrets"
            - name: "DOTNET_USE_POLLING_FILE_WATCHER"
              value: "true"
            - name: "CACHE_PASSWORD"
              valueFrom:
                secretKeyRef:
                  key: "cache-password"
                  name: "mesh-secrets"
            - name: "ConnectionStrings__cache"
              value: "redis-master:6379,ssl=true,checkCertificateRevocation=false,password=$(CACHE_PASSWORD)"
            - name: "DATABASE_PASSWORD"
              valueFrom:
                secretKeyRef:
                  key: "database-password"
                  name: "mesh-secrets"
            - name: "ConnectionStrings__world"
              value: "Host=cockroachdb-public;Port=26257;Database=world;Username=mesh;SSL Mode=VerifyFull;Root Certificate=/trust/ca.crt;SSL Certificate=/trust/tls.crt;SSL Key=/trust/tls.key;Password=$(DATABASE_PASSWORD)"
          envFrom:
            - configMapRef:
                name: "gateway-config"
            - configMapRef:
                name: "mesh-settings"
            - secretRef:
                name: "gateway-sign-in"
                optional: true
          image: "gateway:latest"
          imagePullPolicy: "IfNotPresent"
          lifecycle:
            preStop:
              sleep:
                seconds: 20
          livenessProbe:
            failureThreshold: 3
            httpGet:
              path: "/health"
              port: 8080
              scheme: "HTTP"
            initialDelaySeconds: 10
            periodSeconds: 30
            successThreshold: 1
            timeoutSeconds: 5
          name: "gateway"
          ports:
            - containerPort: 8080
              name: "http"
              protocol: "TCP"
            - containerPort: 8443
              name: "https"
              protocol: "TCP"
            - containerPort: 7777
              name: "edge"
              protocol: "UDP"
            - containerPort: 8081
              name: "telemetry"
              protocol: "TCP"
          readinessProbe:
            failureThreshold: 4
            httpGet:
              path: "/ready-or-standby"
              port: 8080
              scheme: "HTTP"
            initialDelaySeconds: 5
            periodSeconds: 2
            successThreshold: 1
            timeoutSeconds: 5
          resources:
            limits:
              cpu: "2"
              memory: "2Gi"
            requests:
              cpu: "500m"
              memory: "512Mi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - "ALL"
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: "/tmp"
              name: "tmp"
            - mountPath: "/certificate"
              name: "gateway-tls"
              readOnly: true
            - mountPath: "/trust"
              name: "mesh-tls"
              readOnly: true
            - mountPath: "/secrets"
              name: "mesh-secrets"
              readOnly: true
      priorityClassName: "planetary-survival-core"
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "gateway"
      terminationGracePeriodSeconds: 150
      tolerations:
        - effect: "NoExecute"
          key: "node.kubernetes.io/not-ready"
          operator: "Exists"
          tolerationSeconds: 30
        - effect: "NoExecute"
          key: "node.kubernetes.io/unreachable"
          operator: "Exists"
          tolerationSeconds: 30
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              planetary-survival/role: "gateway"
          maxSkew: 1
          topologyKey: "topology.kubernetes.io/zone"
          whenUnsatisfiable: "ScheduleAnyway"
        - labelSelector:
            matchLabels:
              planetary-survival/role: "gateway"
          maxSkew: 1
          topologyKey: "kubernetes.io/hostname"
          whenUnsatisfiable: "ScheduleAnyway"
      volumes:
        - emptyDir:
            sizeLimit: "256Mi"
          name: "tmp"
        - name: "gateway-tls"
          secret:
            optional: true
            secretName: "gateway-tls"
        - name: "mesh-tls"
          secret:
            secretName: "mesh-tls"
        - name: "mesh-secrets"
          projected:
            sources:
              - secret:
                  items:
                    - key: "account-keys"
                      path: "Accounts__Keys"
                  name: "mesh-secrets"
              - secret:
                  items:
                    - key: "mesh-secret"
                      path: "Mesh__Secret"
                  name: "mesh-secrets"
              - secret:
                  items:
                    - key: "ticket-secret"
                      path: "Tickets__Secret"
                  name: "mesh-secrets"
---
# Source: planetary-survival/charts/platform/templates/monitoring/alertmanager.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: alertmanager
  namespace: monitoring
  labels: { planetary-survival/role: alertmanager }
spec:
  serviceName: alertmanager-headless
  replicas: 1
  podManagementPolicy: Parallel
  selector: { matchLabels: { planetary-survival/role: alertmanager } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        storageClassName: fast-ssd
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
  template:
    metadata:
      labels: { planetary-survival/role: alertmanager }
      annotations: { planetary-survival/settings: "7024723d1d87431c6490a6dab522a8444325a4fcb1c1821fe11f293884359d07" }
    spec:
      serviceAccountName: alertmanager
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: alertmanager
          image: docker.io/prom/alertmanager:v0.34.1
          imagePullPolicy: IfNotPresent
          resources:
            requests: { cpu: "20m", memory: 64Mi }
            limits: { cpu: "1", memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          args: [--config.file=/files/alertmanager.yml, --storage.path=/data, --cluster.listen-address=]
          ports: [{ name: http, containerPort: 9093 }]
          readinessProbe: { httpGet: { path: /-/ready, port: http } }
          volumeMounts: [{ name: data, mountPath: /data }, { name: files, mountPath: /files }, { name: secrets, mountPath: /etc/alertmanager/secrets }]
      volumes:
        - { name: files, configMap: { name: alertmanager } }
        - name: secrets
          projected:
            sources:
              - secret: { name: slack-url, optional: true, items: [{ key: slack-url, path: slack-url }] }
              - secret: { name: pagerduty-key, optional: true, items: [{ key: pagerduty-key, path: pagerduty-key }] }
---
# Source: planetary-survival/charts/platform/templates/monitoring/grafana.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: grafana
  namespace: monitoring
  labels: { planetary-survival/role: grafana }
spec:
  serviceName: grafana-headless
  replicas: 1
  podManagementPolicy: Parallel
  selector: { matchLabels: { planetary-survival/role: grafana } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        storageClassName: fast-ssd
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
  template:
    metadata:
      labels: { planetary-survival/role: grafana }
      annotations: { planetary-survival/settings: "f64fa93c0fc499cb2f482b5abfe65e9eb675dff71ccedbf6ca52404f97c3bc64" }
    spec:
      serviceAccountName: grafana
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: grafana
          image: docker.io/grafana/grafana:12.4.9
          imagePullPolicy: IfNotPresent
          resources:
            requests: { cpu: "500m", memory: 1Gi }
            limits: { cpu: "1", memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          env:
            - { name: DASHBOARDS, value: /files/dashboards }
            - { name: PROMETHEUS_URL, value: "http://prometheus:9090/prometheus" }
            - { name: PROMETHEUS_INTERVAL, value: 15s }
            - { name: GF_PATHS_PROVISIONING, value: /files/provisioning }
            - { name: GF_SERVER_ROOT_URL, value: "https://monitoring.planetary-survival.example.com/grafana/" }
            - { name: GF_SERVER_SERVE_FROM_SUB_PATH, value: "true" }
            - { name: GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH, value: /files/dashboards/cluster.json }
            - { name: GF_ANALYTICS_REPORTING_ENABLED, value: "false" }
            - { name: GF_PLUGINS_PREINSTALL_DISABLED, value: "true" }
            - { name: GF_AUTH_ANONYMOUS_ENABLED, value: "true" }
            - { name: GF_SECURITY_ADMIN_PASSWORD, valueFrom: { secretKeyRef: { name: monitoring-secrets, key: grafana-password } } }
          ports: [{ name: http, containerPort: 3000 }]
          readinessProbe: { httpGet: { path: /api/health, port: http } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/grafana }
            - { name: tmp, mountPath: /tmp }
            - { name: dashboards, mountPath: /files/dashboards }
            - { name: datasources, mountPath: /files/provisioning/datasources }
            - { name: providers, mountPath: /files/provisioning/dashboards }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: dashboards, configMap: { name: grafana-dashboards } }
        - { name: datasources, configMap: { name: grafana-datasources } }
        - { name: providers, configMap: { name: grafana-providers } }
---
# Source: planetary-survival/charts/platform/templates/monitoring/prometheus.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: prometheus
  namespace: monitoring
  labels: { planetary-survival/role: prometheus }
spec:
  serviceName: prometheus-headless
  replicas: 1
  podManagementPolicy: Parallel
  selector: { matchLabels: { planetary-survival/role: prometheus } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        storageClassName: fast-ssd
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 100Gi } }
  template:
    metadata:
      labels: { planetary-survival/role: prometheus }
      annotations: { planetary-survival/settings: "1957dc9c8bdd56aa5f4d6382eddf992a54c48d07bb39600bf1a7128ef7af098f" }
    spec:
      serviceAccountName: prometheus
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: prometheus
          image: docker.io/prom/prometheus:v3.13.2
          imagePullPolicy: IfNotPresent
          resources:
            requests: { cpu: "1", memory: 4Gi }
            limits: { cpu: "2", memory: 8Gi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          args:
            - --config.file=/files/prometheus.yml
            - --storage.tsdb.path=/data
            - --storage.tsdb.retention.time=30d
            - --storage.tsdb.retention.size=90GB
            - --web.external-url=https://monitoring.planetary-survival.example.com/prometheus/
          ports: [{ name: http, containerPort: 9090 }]
          readinessProbe: { httpGet: { path: /prometheus/-/ready, port: http } }
          volumeMounts: [{ name: data, mountPath: /data }, { name: files, mountPath: /files }]
      volumes: [{ name: files, configMap: { name: prometheus } }]
---
# Source: planetary-survival/charts/platform/templates/stores/cockroachdb.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cockroachdb
  namespace: planetary-survival
  labels: { planetary-survival/role: cockroachdb }
  annotations: { planetary-survival/mend: "" }
spec:
  serviceName: cockroachdb-headless
  replicas: 5
  podManagementPolicy: Parallel
  selector: { matchLabels: { planetary-survival/role: cockroachdb } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        storageClassName: fast-ssd
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 200Gi } }
  template:
    metadata:
      labels: { planetary-survival/role: cockroachdb }
    spec:
      serviceAccountName: cockroachdb
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
      priorityClassName: planetary-survival-core
      topologySpreadConstraints:
        - { topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { planetary-survival/role: cockroachdb } } }
        - { topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { planetary-survival/role: cockroachdb } } }
      containers:
        - name: cockroachdb
          image: docker.io/cockroachdb/cockroach:v25.4.14
          imagePullPolicy: IfNotPresent
          resources:
            requests: { cpu: "2", memory: 8Gi }
            limits: { cpu: "4", memory: 16Gi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          command:
            - /cockroach/cockroach
            - start
            - --join=cockroachdb-0.cockroachdb-headless.planetary-survival.svc.cluster.local
            - --join=cockroachdb-1.cockroachdb-headless.planetary-survival.svc.cluster.local
            - --join=cockroachdb-2.cockroachdb-headless.planetary-survival.svc.cluster.local
            - --certs-dir=/trust
            - --store=/data
            - --advertise-addr=$(POD).cockroachdb-headless.planetary-survival.svc.cluster.local
            - --locality=region=primary
            - --cache=25%
            - --max-sql-memory=25%
            - --logtostderr=INFO
          env: [{ name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
          ports: [{ name: sql, containerPort: 26257 }, { name: http, containerPort: 8080 }]
          livenessProbe: { httpGet: { scheme: HTTPS, path: /health, port: http }, initialDelaySeconds: 30, periodSeconds: 30, timeoutSeconds: 5 }
          readinessProbe: { httpGet: { scheme: HTTPS, path: "/health?ready=1", port: http }, periodSeconds: 2, failureThreshold: 2, timeoutSeconds: 2 }
          volumeMounts: [{ name: data, mountPath: /data }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
      terminationGracePeriodSeconds: 300
      volumes:
        - { name: tmp, emptyDir: {} }
        - name: trust
          secret:
            secretName: cockroachdb-tls
            defaultMode: 288
            items: [{ key: ca.crt, path: ca.crt }, { key: tls.crt, path: node.crt }, { key: tls.key, path: node.key }]
---
# Source: planetary-survival/charts/platform/templates/stores/redis.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
  namespace: planetary-survival
  labels: { planetary-survival/role: redis }
spec:
  serviceName: redis-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: { matchLabels: { planetary-survival/role: redis } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        storageClassName: fast-ssd
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 20Gi } }
  template:
    metadata:
      labels: { planetary-survival/role: redis }
      annotations: { planetary-survival/settings: "c23333ba8ce1755aae85d980655762e2bcb3409e4e6440492104f741aab9c60c" }
    spec:
      serviceAccountName: redis
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
      priorityClassName: planetary-survival-core
      topologySpreadConstraints:
        - { topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { planetary-survival/role: redis } } }
        - { topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { planetary-survival/role: redis } } }
      containers:
        - name: redis
          image: docker.io/library/redis:8.2
          imagePullPolicy: IfNotPresent
          resources:
            requests: { cpu: "500m", memory: 2Gi }
            limits: { cpu: "1", memory: 4Gi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          command: [sh, /files/redis.sh, server]
          readinessProbe: { exec: { command: [redis-cli, -e, --tls, --cacert, /trust/ca.crt, ping] }, timeoutSeconds: 5 }
          env:
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: mesh-secrets, key: cache-password } } }
          volumeMounts: [{ name: data, mountPath: /data }, { name: files, mountPath: /files }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
          ports: [{ containerPort: 6379 }]
        - name: sentinel
          image: docker.io/library/redis:8.2
          imagePullPolicy: IfNotPresent
          resources:
            requests: { cpu: "20m", memory: 64Mi }
            limits: { cpu: "1", memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          command: [sh, /files/redis.sh, sentinel]
          readinessProbe: { exec: { command: [redis-cli, -e, --tls, --cacert, /trust/ca.crt, -p, "26379", ping] }, timeoutSeconds: 5 }
          env:
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: mesh-secrets, key: cache-password } } }
          volumeMounts: [{ name: data, mountPath: /data }, { name: files, mountPath: /files }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
          ports: [{ containerPort: 26379 }]
        - name: haproxy
          image: docker.io/library/haproxy:3.2
          imagePullPolicy: IfNotPresent
          resources:
            requests: { cpu: "20m", memory: 64Mi }
            limits: { cpu: "1", memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          command: [haproxy, -W, -db, -f, /files/haproxy.cfg]
          readinessProbe: { httpGet: { path: /, port: 6381 } }
          env:
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: mesh-secrets, key: cache-password } } }
          volumeMounts: [{ name: data, mountPath: /data }, { name: files, mountPath: /files }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
          ports: [{ containerPort: 6380 }]
      volumes:
        - { name: files, configMap: { name: redis } }
        - { name: trust, secret: { secretName: redis-tls } }
        - { name: tmp, emptyDir: {} }
  minReadySeconds: 20
---
# Source: planetary-survival/templates/game-server/statefulset.yaml
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    planetary-survival/mend: ""
  labels:
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "game-server"
    app.kubernetes.io/instance: "planet"
    planetary-survival/release: "3"
  name: "game-server"
  namespace: "planetary-survival"
spec:
  minReadySeconds: 10
  podManagementPolicy: "Parallel"
  selector:
    matchLabels:
      app.kubernetes.io/name: "planetary-survival"
      app.kubernetes.io/component: "game-server"
      app.kubernetes.io/instance: "planet"
      planetary-survival/release: "3"
  serviceName: "game-server-headless"
  template:
    metadata:
      annotations:
        planetary-survival/settings: "05b081d900955b030e8bdebd85114ba65a15894e1bab74eb04cd118bcdf8bcf6"
      labels:
        app.kubernetes.io/name: "planetary-survival"
        app.kubernetes.io/component: "game-server"
        app.kubernetes.io/instance: "planet"
        planetary-survival/role: "game-server"
        planetary-survival/release: "3"
    spec:
      containers:
        - env:
            - name: "Mesh__Name"
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.name"
            - name: "OTEL_EXPORTER_OTLP_ENDPOINT"
              value: ""
            - name: "Mesh__DrainingMax"
              value: "00:01:00"
            - name: "Mesh__IncarnationFile"
              value: "/dev/termination-log"
            - name: "Mesh__AdvertisedHost"
              valueFrom:
                fieldRef:
                  fieldPath: "status.podIP"
            - name: "Gossip__Address"
              valueFrom:
                fieldRef:
                  fieldPath: "status.podIP"
            - name: "Mesh__Zone"
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.labels['topology.kubernetes.io/zone']"
            - name: "NODE"
              valueFrom:
                fieldRef:
                  fieldPath: "spec.nodeName"
            - name: "Mesh__ZoneFromNode"
              value: ""
            - name: "SSL_CERT_FILE"
              value: "/trust/ca.crt"
            - name: "Secrets__Folder"
              value: "/secrets"
            - name: "DOTNET_USE_POLLING_FILE_WATCHER"
              value: "true"
            - name: "CACHE_PASSWORD"
              valueFrom:
                secretKeyRef:
                  key: "cache-password"
                  name: "mesh-secrets"
            - name: "ConnectionStrings__cache"
              value: "redis-master:6379,ssl=true,checkCertificateRevocation=false,password=$(CACHE_PASSWORD)"
            - name: "DATABASE_PASSWORD"
              valueFrom:
                secretKeyRef:
                  key: "database-password"
                  name: "mesh-secrets"
            - name: "ConnectionStrings__world"
              value: "Host=cockroachdb-public;Port=26257;Database=world;Username=mesh;SSL Mode=VerifyFull;Root Certificate=/trust/ca.crt;SSL Certificate=/trust/tls.crt;SSL Key=/trust/tls.key;Password=$(DATABASE_PASSWORD)"
          envFrom:
            - configMapRef:
                name: "game-server-config"
            - configMapRef:
                name: "mesh-settings"
          image: "game-server:latest"
          imagePullPolicy: "IfNotPresent"
          livenessProbe:
            failureThreshold: 3
            httpGet:
              path: "/health"
              port: 8080
              scheme: "HTTP"
            initialDelaySeconds: 10
            periodSeconds: 30
            successThreshold: 1
            timeoutSeconds: 5
          name: "game-server"
          ports:
            - containerPort: 7777
              name: "game"
              protocol: "UDP"
            - containerPort: 7780
              name: "litenetlib"
              protocol: "UDP"
            - containerPort: 7778
              name: "query"
              protocol: "TCP"
            - containerPort: 7946
              name: "gossip"
              protocol: "UDP"
            - containerPort: 8080
              name: "http"
              protocol: "TCP"
            - containerPort: 8081
              name: "telemetry"
              protocol: "TCP"
            - containerPort: 9090
              name: "grpc"
              protocol: "TCP"
            - containerPort: 7778
              name: "query-udp"
              protocol: "UDP"
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: "/ready-or-standby"
              port: 8080
              scheme: "HTTP"
            initialDelaySeconds: 5
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 5
          resources:
            limits:
              cpu: "4"
              memory: "8Gi"
            requests:
              cpu: "2"
              memory: "4Gi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - "ALL"
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: "/tmp"
              name: "tmp"
            - mountPath: "/data"
              name: "data"
            - mountPath: "/trust"
              name: "mesh-tls"
              readOnly: true
            - mountPath: "/secrets"
              name: "mesh-secrets"
              readOnly: true
      priorityClassName: "planetary-survival-play"
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "game-server"
      terminationGracePeriodSeconds: 300
      tolerations:
        - effect: "NoExecute"
          key: "node.kubernetes.io/not-ready"
          operator: "Exists"
          tolerationSeconds: 30
        - effect: "NoExecute"
          key: "node.kubernetes.io/unreachable"
          operator: "Exists"
          tolerationSeconds: 30
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              planetary-survival/role: "game-server"
          maxSkew: 1
          topologyKey: "topology.kubernetes.io/zone"
          whenUnsatisfiable: "ScheduleAnyway"
        - labelSelector:
            matchLabels:
              planetary-survival/role: "game-server"
          maxSkew: 1
          topologyKey: "kubernetes.io/hostname"
          whenUnsatisfiable: "ScheduleAnyway"
      volumes:
        - emptyDir:
            sizeLimit: "256Mi"
          name: "tmp"
        - name: "mesh-tls"
          secret:
            secretName: "mesh-tls"
        - name: "mesh-secrets"
          projected:
            sources:
              - secret:
                  items:
                    - key: "mesh-secret"
                      path: "Mesh__Secret"
                  name: "mesh-secrets"
              - secret:
                  items:
                    - key: "ticket-secret"
                      path: "Tickets__Secret"
                  name: "mesh-secrets"
  volumeClaimTemplates:
    - apiVersion: "v1"
      kind: "PersistentVolumeClaim"
      metadata:
        annotations:
          argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        name: "data"
      spec:
        accessModes:
          - "ReadWriteOnce"
        resources:
          requests:
            storage: "50Gi"
        storageClassName: "fast-ssd"
---
# Source: planetary-survival/templates/mesh-coordinator/statefulset.yaml
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    planetary-survival/mend: ""
  labels:
    app.kubernetes.io/name: "planetary-survival"
    app.kubernetes.io/component: "mesh-coordinator"
    app.kubernetes.io/instance: "planet"
    planetary-survival/release: "3"
  name: "mesh-coordinator"
  namespace: "planetary-survival"
spec:
  minReadySeconds: 10
  podManagementPolicy: "Parallel"
  selector:
    matchLabels:
      app.kubernetes.io/name: "planetary-survival"
      app.kubernetes.io/component: "mesh-coordinator"
      app.kubernetes.io/instance: "planet"
      planetary-survival/release: "3"
  serviceName: "mesh-coordinator-headless"
  template:
    metadata:
      annotations:
        planetary-survival/settings: "c0f9f007c460c227632faefb31a2cd81dd784fb36538e0169bb3517c0d49bb29"
      labels:
        app.kubernetes.io/name: "planetary-survival"
        app.kubernetes.io/component: "mesh-coordinator"
        app.kubernetes.io/instance: "planet"
        planetary-survival/role: "mesh-coordinator"
        planetary-survival/release: "3"
    spec:
      containers:
        - env:
            - name: "Mesh__Name"
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.name"
            - name: "OTEL_EXPORTER_OTLP_ENDPOINT"
              value: ""
            - name: "Raft__Self"
              value: "$(Mesh__Name)-service:7946"
            - name: "Gossip__Address"
              valueFrom:
                fieldRef:
                  fieldPath: "status.podIP"
            - name: "Cluster__Namespace"
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.namespace"
            - name: "Cluster__ServersMin"
              value: "3"
            - name: "SSL_CERT_FILE"
              value: "/trust/ca.crt"
            - name: "Secrets__Folder"
              value: "/secrets"
            - name: "DOTNET_USE_POLLING_FILE_WATCHER"
              value: "true"
            - name: "DATABASE_PASSWORD"
              valueFrom:
                secretKeyRef:
                  key: "database-password"
                  name: "mesh-secrets"
            - name: "ConnectionStrings__world"
              value: "Host=cockroachdb-public;Port=26257;Database=world;Username=mesh;SSL Mode=VerifyFull;Root Certificate=/trust/ca.crt;SSL Certificate=/trust/tls.crt;SSL Key=/trust/tls.key;Password=$(DATABASE_PASSWORD)"
          envFrom:
            - configMapRef:
                name: "mesh-coordinator-config"
            - configMapRef:
                name: "mesh-settings"
          image: "mesh-coordinator:latest"
          imagePullPolicy: "IfNotPresent"
          livenessProbe:
            failureThreshold: 3
            httpGet:
              path: "/health"
              port: 8080
              scheme: "HTTP"
            initialDelaySeconds: 10
            periodSeconds: 30
            successThreshold: 1
            timeoutSeconds: 5
          name: "mesh-coordinator"
          ports:
            - containerPort: 8080
              name: "http"
              protocol: "TCP"
            - containerPort: 9090
              name: "grpc"
              protocol: "TCP"
            - containerPort: 7946
              name: "raft"
              protocol: "TCP"
            - containerPort: 7946
              name: "gossip"
              protocol: "UDP"
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: "/ready-or-standby"
              port: 8080
              scheme: "HTTP"
            initialDelaySeconds: 5
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 5
          resources:
            limits:
              cpu: "2"
              memory: "4Gi"
            requests:
              cpu: "1"
              memory: "2Gi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - "ALL"
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: "/tmp"
              name: "tmp"
            - mountPath: "/data"
              name: "data"
            - mountPath: "/trust"
              name: "mesh-tls"
              readOnly: true
            - mountPath: "/secrets"
              name: "mesh-secrets"
              readOnly: true
      priorityClassName: "planetary-survival-core"
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "mesh-coordinator"
      tolerations:
        - effect: "NoExecute"
          key: "node.kubernetes.io/not-ready"
          operator: "Exists"
          tolerationSeconds: 30
        - effect: "NoExecute"
          key: "node.kubernetes.io/unreachable"
          operator: "Exists"
          tolerationSeconds: 30
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              planetary-survival/role: "mesh-coordinator"
          maxSkew: 1
          topologyKey: "topology.kubernetes.io/zone"
          whenUnsatisfiable: "ScheduleAnyway"
        - labelSelector:
            matchLabels:
              planetary-survival/role: "mesh-coordinator"
          maxSkew: 1
          topologyKey: "kubernetes.io/hostname"
          whenUnsatisfiable: "ScheduleAnyway"
      volumes:
        - emptyDir:
            sizeLimit: "256Mi"
          name: "tmp"
        - name: "mesh-tls"
          secret:
            secretName: "mesh-tls"
        - name: "mesh-secrets"
          projected:
            sources:
              - secret:
                  items:
                    - key: "mesh-secret"
                      path: "Mesh__Secret"
                  name: "mesh-secrets"
  volumeClaimTemplates:
    - apiVersion: "v1"
      kind: "PersistentVolumeClaim"
      metadata:
        annotations:
          argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        name: "data"
      spec:
        accessModes:
          - "ReadWriteOnce"
        resources:
          requests:
            storage: "10Gi"
        storageClassName: "fast-ssd"
---
# Source: planetary-survival/charts/platform/templates/stores/cockroachdb.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: cockroachdb-init-cf59c6c8
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  backoffLimit: 20
  template:
    metadata:
      labels: { planetary-survival/role: ops }
    spec:
      serviceAccountName: ops
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
      restartPolicy: OnFailure
      containers:
        - name: init
          image: docker.io/cockroachdb/cockroach:v25.4.14
          imagePullPolicy: IfNotPresent
          resources:
            requests: { cpu: "20m", memory: 64Mi }
            limits: { cpu: "1", memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          command:
            - bash
            - -c
            - |
              PATH=/cockroach:$PATH
              # Initialises the cluster, sets the licence and the replication factor, and creates the mesh's user and database. It is idempotent.
              set -euo pipefail
              : "${PASSWORD:?The secret database-password is empty.}"
              sql() { cockroach sql "$@"; }
              rows() { sql --format=tsv --execute="$1" | tail -n +2; }
              literal() { local quote="'"; printf "'%s'" "${1//$quote/$quote$quote}"; }
            
              until [[ $INITIALISE != true || $ONLY_LICENCE == true ]] || said=$(cockroach init 2>&1) || [[ $said == *"already been initialized"* ]]; do
                echo "$said"
                sleep 5
              done
            
              # First, because a cluster without a licence may be throttled already.
              [ ! -s /licence/database-licence ] || LICENCE=$(< /licence/database-licence)
              [ -z "${LICENCE:-}" ] || sql <<< "SET CLUSTER SETTING enterprise.license = $(literal "$LICENCE");"
              [ "$ONLY_LICENCE" != true ] || exit 0
            
              # start-single-node sets every replication factor to 1; with more nodes, the system ranges get their default of 5 back. No factor is ever lowered.
              if [ "$REPLICATION_FACTOR" -gt 1 ]; then
                rows "SELECT target, regexp_extract(raw_config_sql, 'num_replicas = ([0-9]+)') FROM [SHOW ALL ZONE CONFIGURATIONS]" | while IFS=$'\t' read -r zone factor; do
                  if [ "$zone" = "RANGE default" ]; then
                    [ "$factor" -ge "$REPLICATION_FACTOR" ] || echo "ALTER $zone CONFIGURE ZONE USING num_replicas = $REPLICATION_FACTOR;"
                  elif [[ $factor == 1 && $zone =~ ^(RANGE\ |DATABASE\ system$|TABLE\ system\.) ]]; then
                    echo "ALTER $zone CONFIGURE ZONE USING num_replicas = 5;"
                  fi
                done | sql
              fi
            
              # The jobs of deploy/restore leave it to the restore to create the database: in an empty one, services that still run would begin a new world.
              found=$(rows "SELECT datname FROM pg_database WHERE datname = 'world'")
              [[ -n $found || $CREATE_WORLD == true ]] || exit 0
              if [[ -z $found && -z ${LICENCE:-} && -n ${LICENCE_CHOICES:-} ]]; then
                echo "No world was created. $LICENCE_CHOICES" >&2
                exit 1
              fi
            
              sql <<END
              CREATE USER IF NOT EXISTS mesh;
              ALTER USER mesh WITH PASSWORD $(literal "$PASSWORD");
              CREATE DATABASE IF NOT EXISTS world;
              ALTER DATABASE world OWNER TO mesh;
              GRANT ALL ON SCHEMA world.public TO mesh;
              END
            
              # A restore makes root the owner of all tables.
              rows "SELECT table_name FROM [SHOW TABLES FROM world]" | while read -r table; do echo "ALTER TABLE world.public.\"$table\" OWNER TO mesh;"; done | sql
          env:
            - { name: COCKROACH_CERTS_DIR, value: /trust }
            - { name: COCKROACH_HOST, value: cockroachdb-0.cockroachdb-headless }
            - { name: INITIALISE, value: "true" }
            - { name: CREATE_WORLD, value: "true" }
            - { name: REPLICATION_FACTOR, value: "5" }
            - { name: ONLY_LICENCE, value: "false" }
            - { name: PASSWORD, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-password } } }
            - { name: LICENCE, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-licence, optional: true } } }
          volumeMounts: [{ name: root, mountPath: /trust }, { name: licence, mountPath: /licence }, { name: tmp, mountPath: /tmp }]
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: licence, secret: { secretName: database-licence, optional: true } }
        - name: root
          secret:
            secretName: root-tls
            defaultMode: 288
            items: [{ key: ca.crt, path: ca.crt }, { key: tls.crt, path: client.root.crt }, { key: tls.key, path: client.root.key }]
---
# Source: planetary-survival/charts/platform/templates/mesh/takeover.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: takeover
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  jobTemplate:
    spec:
      activeDeadlineSeconds: 900
      backoffLimit: 0
      template:
        metadata:
          labels:
            planetary-survival/role: ops
        spec:
          containers:
          - args:
            - takeover
            - --coordinator=http://mesh-coordinator:8080
            - --gateway=http://gateway-service:8080
            env:
            - name: ConnectionStrings__world
              value: Host=cockroachdb-public;Port=26257;Database=world;Username=mesh;SSL
                Mode=VerifyFull;Root Certificate=/trust/ca.crt;SSL Certificate=/trust/tls.crt;SSL
                Key=/trust/tls.key;Username=root;GSS Encryption Mode=Disable
            - name: PLANETARY_SECRET
              valueFrom:
                secretKeyRef:
                  key: mesh-secret
                  name: mesh-secrets
            image: ops:latest
            imagePullPolicy: IfNotPresent
            name: ops
            resources:
              limits:
                cpu: "1"
                memory: 512Mi
              requests:
                cpu: 20m
                memory: 64Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
            volumeMounts:
            - mountPath: /key
              name: key
            - mountPath: /trust
              name: trust
            - mountPath: /tmp
              name: tmp
          enableServiceLinks: false
          restartPolicy: Never
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: ops
          volumes:
          - name: key
            secret:
              items:
              - key: backup-key
                path: backup-key
              secretName: mesh-secrets
          - name: trust
            secret:
              defaultMode: 288
              secretName: root-tls
          - emptyDir: {}
            name: tmp
      ttlSecondsAfterFinished: 604800
  schedule: 0 0 31 2 *
  suspend: true
---
# Source: planetary-survival/charts/platform/templates/stores/backups.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup-hourly
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  schedule: "30 * * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 1800
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 10800
      template:
        metadata:
          labels: { planetary-survival/role: ops }
        spec:
          serviceAccountName: ops
          enableServiceLinks: false
          securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
          restartPolicy: Never
          containers:
            - name: ops
              image: ops:latest
              imagePullPolicy: IfNotPresent
              resources:
                requests: { cpu: "20m", memory: 64Mi }
                limits: { cpu: "1", memory: 512Mi }
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
                readOnlyRootFilesystem: true
              args:
                - backup
                - --if-active
                - --gateway=http://gateway-service:8080
                - --incremental
                - --key-file=/key/backup-key
                - "--to=s3://YOUR-BUCKET/planet/daily?AUTH=implicit"
                - "--to=s3://YOUR-BUCKET-IN-ANOTHER-REGION/planet/daily?AUTH=implicit"
              env:
                - { name: ConnectionStrings__world, value: "Host=cockroachdb-public;Port=26257;Database=world;Username=mesh;SSL Mode=VerifyFull;Root Certificate=/trust/ca.crt;SSL Certificate=/trust/tls.crt;SSL Key=/trust/tls.key;Username=root;GSS Encryption Mode=Disable" }
              volumeMounts: [{ name: key, mountPath: /key }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
          volumes:
            - { name: key, secret: { secretName: mesh-secrets, items: [{ key: backup-key, path: backup-key }] } }
            - { name: trust, secret: { secretName: root-tls, defaultMode: 288 } }
            - { name: tmp, emptyDir: {} }
---
# Source: planetary-survival/charts/platform/templates/stores/backups.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup-daily
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  schedule: "0 2 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 1800
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 10800
      template:
        metadata:
          labels: { planetary-survival/role: ops }
        spec:
          serviceAccountName: ops
          enableServiceLinks: false
          securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
          restartPolicy: Never
          containers:
            - name: ops
              image: ops:latest
              imagePullPolicy: IfNotPresent
              resources:
                requests: { cpu: "20m", memory: 64Mi }
                limits: { cpu: "1", memory: 512Mi }
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
                readOnlyRootFilesystem: true
              args:
                - backup
                - --if-active
                - --gateway=http://gateway-service:8080
                - --keep-days=30
                - --key-file=/key/backup-key
                - "--to=s3://YOUR-BUCKET/planet/daily?AUTH=implicit"
                - "--to=s3://YOUR-BUCKET-IN-ANOTHER-REGION/planet/daily?AUTH=implicit"
              env:
                - { name: ConnectionStrings__world, value: "Host=cockroachdb-public;Port=26257;Database=world;Username=mesh;SSL Mode=VerifyFull;Root Certificate=/trust/ca.crt;SSL Certificate=/trust/tls.crt;SSL Key=/trust/tls.key;Username=root;GSS Encryption Mode=Disable" }
              volumeMounts: [{ name: key, mountPath: /key }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
          volumes:
            - { name: key, secret: { secretName: mesh-secrets, items: [{ key: backup-key, path: backup-key }] } }
            - { name: trust, secret: { secretName: root-tls, defaultMode: 288 } }
            - { name: tmp, emptyDir: {} }
---
# Source: planetary-survival/charts/platform/templates/stores/backups.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup-weekly
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  schedule: "0 1 * * 0"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 1800
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 10800
      template:
        metadata:
          labels: { planetary-survival/role: ops }
        spec:
          serviceAccountName: ops
          enableServiceLinks: false
          securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
          restartPolicy: Never
          containers:
            - name: ops
              image: ops:latest
              imagePullPolicy: IfNotPresent
              resources:
                requests: { cpu: "20m", memory: 64Mi }
                limits: { cpu: "1", memory: 512Mi }
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
                readOnlyRootFilesystem: true
              args:
                - backup
                - --if-active
                - --gateway=http://gateway-service:8080
                - --keep-days=90
                - --key-file=/key/backup-key
                - "--to=s3://YOUR-BUCKET/planet/weekly?AUTH=implicit"
                - "--to=s3://YOUR-BUCKET-IN-ANOTHER-REGION/planet/weekly?AUTH=implicit"
              env:
                - { name: ConnectionStrings__world, value: "Host=cockroachdb-public;Port=26257;Database=world;Username=mesh;SSL Mode=VerifyFull;Root Certificate=/trust/ca.crt;SSL Certificate=/trust/tls.crt;SSL Key=/trust/tls.key;Username=root;GSS Encryption Mode=Disable" }
              volumeMounts: [{ name: key, mountPath: /key }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
          volumes:
            - { name: key, secret: { secretName: mesh-secrets, items: [{ key: backup-key, path: backup-key }] } }
            - { name: trust, secret: { secretName: root-tls, defaultMode: 288 } }
            - { name: tmp, emptyDir: {} }
---
# Source: planetary-survival/charts/platform/templates/stores/backups.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: restore-drill
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  schedule: "45 2 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 1800
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 10800
      template:
        metadata:
          labels: { planetary-survival/role: ops }
        spec:
          serviceAccountName: ops
          enableServiceLinks: false
          securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
          restartPolicy: Never
          containers:
            - name: ops
              image: ops:latest
              imagePullPolicy: IfNotPresent
              resources:
                requests: { cpu: "20m", memory: 64Mi }
                limits: { cpu: "1", memory: 512Mi }
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
                readOnlyRootFilesystem: true
              args:
                - verify
                - --if-active
                - --gateway=http://gateway-service:8080
                - --key-file=/key/backup-key
                - "--from=s3://YOUR-BUCKET/planet/daily?AUTH=implicit"
              env:
                - { name: ConnectionStrings__world, value: "Host=cockroachdb-public;Port=26257;Database=world;Username=mesh;SSL Mode=VerifyFull;Root Certificate=/trust/ca.crt;SSL Certificate=/trust/tls.crt;SSL Key=/trust/tls.key;Username=root;GSS Encryption Mode=Disable" }
              volumeMounts: [{ name: key, mountPath: /key }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
          volumes:
            - { name: key, secret: { secretName: mesh-secrets, items: [{ key: backup-key, path: backup-key }] } }
            - { name: trust, secret: { secretName: root-tls, defaultMode: 288 } }
            - { name: tmp, emptyDir: {} }
---
# Source: planetary-survival/charts/platform/templates/stores/cockroachdb.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: database-licence
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  schedule: "10 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 600
      template:
        metadata:
          labels: { planetary-survival/role: ops }
        spec:
          serviceAccountName: ops
          enableServiceLinks: false
          securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
          restartPolicy: OnFailure
          containers:
            - name: licence
              image: docker.io/cockroachdb/cockroach:v25.4.14
              imagePullPolicy: IfNotPresent
              resources:
                requests: { cpu: "20m", memory: 64Mi }
                limits: { cpu: "1", memory: 512Mi }
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
                readOnlyRootFilesystem: true
              command:
                - bash
                - -c
                - |
                  PATH=/cockroach:$PATH
                  # Initialises the cluster, sets the licence and the replication factor, and creates the mesh's user and database. It is idempotent.
                  set -euo pipefail
                  : "${PASSWORD:?The secret database-password is empty.}"
                  sql() { cockroach sql "$@"; }
                  rows() { sql --format=tsv --execute="$1" | tail -n +2; }
                  literal() { local quote="'"; printf "'%s'" "${1//$quote/$quote$quote}"; }
                
                  until [[ $INITIALISE != true || $ONLY_LICENCE == true ]] || said=$(cockroach init 2>&1) || [[ $said == *"already been initialized"* ]]; do
                    echo "$said"
                    sleep 5
                  done
                
                  # First, because a cluster without a licence may be throttled already.
                  [ ! -s /licence/database-licence ] || LICENCE=$(< /licence/database-licence)
                  [ -z "${LICENCE:-}" ] || sql <<< "SET CLUSTER SETTING enterprise.license = $(literal "$LICENCE");"
                  [ "$ONLY_LICENCE" != true ] || exit 0
                
                  # start-single-node sets every replication factor to 1; with more nodes, the system ranges get their default of 5 back. No factor is ever lowered.
                  if [ "$REPLICATION_FACTOR" -gt 1 ]; then
                    rows "SELECT target, regexp_extract(raw_config_sql, 'num_replicas = ([0-9]+)') FROM [SHOW ALL ZONE CONFIGURATIONS]" | while IFS=$'\t' read -r zone factor; do
                      if [ "$zone" = "RANGE default" ]; then
                        [ "$factor" -ge "$REPLICATION_FACTOR" ] || echo "ALTER $zone CONFIGURE ZONE USING num_replicas = $REPLICATION_FACTOR;"
                      elif [[ $factor == 1 && $zone =~ ^(RANGE\ |DATABASE\ system$|TABLE\ system\.) ]]; then
                        echo "ALTER $zone CONFIGURE ZONE USING num_replicas = 5;"
                      fi
                    done | sql
                  fi
                
                  # The jobs of deploy/restore leave it to the restore to create the database: in an empty one, services that still run would begin a new world.
                  found=$(rows "SELECT datname FROM pg_database WHERE datname = 'world'")
                  [[ -n $found || $CREATE_WORLD == true ]] || exit 0
                  if [[ -z $found && -z ${LICENCE:-} && -n ${LICENCE_CHOICES:-} ]]; then
                    echo "No world was created. $LICENCE_CHOICES" >&2
                    exit 1
                  fi
                
                  sql <<END
                  CREATE USER IF NOT EXISTS mesh;
                  ALTER USER mesh WITH PASSWORD $(literal "$PASSWORD");
                  CREATE DATABASE IF NOT EXISTS world;
                  ALTER DATABASE world OWNER TO mesh;
                  GRANT ALL ON SCHEMA world.public TO mesh;
                  END
                
                  # A restore makes root the owner of all tables.
                  rows "SELECT table_name FROM [SHOW TABLES FROM world]" | while read -r table; do echo "ALTER TABLE world.public.\"$table\" OWNER TO mesh;"; done | sql
              env:
                - { name: COCKROACH_CERTS_DIR, value: /trust }
                - { name: COCKROACH_HOST, value: cockroachdb-0.cockroachdb-headless }
                - { name: INITIALISE, value: "true" }
                - { name: CREATE_WORLD, value: "false" }
                - { name: REPLICATION_FACTOR, value: "5" }
                - { name: ONLY_LICENCE, value: "true" }
                - { name: PASSWORD, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-password } } }
                - { name: LICENCE, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-licence, optional: true } } }
              volumeMounts: [{ name: root, mountPath: /trust }, { name: licence, mountPath: /licence }, { name: tmp, mountPath: /tmp }]
          volumes:
            - { name: tmp, emptyDir: {} }
            - { name: licence, secret: { secretName: database-licence, optional: true } }
            - name: root
              secret:
                secretName: root-tls
                defaultMode: 288
                items: [{ key: ca.crt, path: ca.crt }, { key: tls.crt, path: client.root.crt }, { key: tls.key, path: client.root.key }]
---
# Source: planetary-survival/charts/platform/templates/stores/restore.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: restore
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
  annotations:
    planetary-survival/places: "s3://YOUR-BUCKET/planet?AUTH=implicit s3://YOUR-BUCKET-IN-ANOTHER-REGION/planet?AUTH=implicit"
    planetary-survival/scaling: keda
spec:
  suspend: true
  schedule: "0 0 31 2 *"
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels: { planetary-survival/role: ops }
        spec:
          serviceAccountName: ops
          enableServiceLinks: false
          securityContext: { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
          restartPolicy: Never
          initContainers:
            - name: init
              image: docker.io/cockroachdb/cockroach:v25.4.14
              imagePullPolicy: IfNotPresent
              resources:
                requests: { cpu: "20m", memory: 64Mi }
                limits: { cpu: "1", memory: 512Mi }
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
                readOnlyRootFilesystem: true
              command:
                - bash
                - -c
                - |
                  PATH=/cockroach:$PATH
                  # Initialises the cluster, sets the licence and the replication factor, and creates the mesh's user and database. It is idempotent.
                  set -euo pipefail
                  : "${PASSWORD:?The secret database-password is empty.}"
                  sql() { cockroach sql "$@"; }
                  rows() { sql --format=tsv --execute="$1" | tail -n +2; }
                  literal() { local quote="'"; printf "'%s'" "${1//$quote/$quote$quote}"; }
                
                  until [[ $INITIALISE != true || $ONLY_LICENCE == true ]] || said=$(cockroach init 2>&1) || [[ $said == *"already been initialized"* ]]; do
                    echo "$said"
                    sleep 5
                  done
                
                  # First, because a cluster without a licence may be throttled already.
                  [ ! -s /licence/database-licence ] || LICENCE=$(< /licence/database-licence)
                  [ -z "${LICENCE:-}" ] || sql <<< "SET CLUSTER SETTING enterprise.license = $(literal "$LICENCE");"
                  [ "$ONLY_LICENCE" != true ] || exit 0
                
                  # start-single-node sets every replication factor to 1; with more nodes, the system ranges get their default of 5 back. No factor is ever lowered.
                  if [ "$REPLICATION_FACTOR" -gt 1 ]; then
                    rows "SELECT target, regexp_extract(raw_config_sql, 'num_replicas = ([0-9]+)') FROM [SHOW ALL ZONE CONFIGURATIONS]" | while IFS=$'\t' read -r zone factor; do
                      if [ "$zone" = "RANGE default" ]; then
                        [ "$factor" -ge "$REPLICATION_FACTOR" ] || echo "ALTER $zone CONFIGURE ZONE USING num_replicas = $REPLICATION_FACTOR;"
                      elif [[ $factor == 1 && $zone =~ ^(RANGE\ |DATABASE\ system$|TABLE\ system\.) ]]; then
                        echo "ALTER $zone CONFIGURE ZONE USING num_replicas = 5;"
                      fi
                    done | sql
                  fi
                
                  # The jobs of deploy/restore leave it to the restore to create the database: in an empty one, services that still run would begin a new world.
                  found=$(rows "SELECT datname FROM pg_database WHERE datname = 'world'")
                  [[ -n $found || $CREATE_WORLD == true ]] || exit 0
                  if [[ -z $found && -z ${LICENCE:-} && -n ${LICENCE_CHOICES:-} ]]; then
                    echo "No world was created. $LICENCE_CHOICES" >&2
                    exit 1
                  fi
                
                  sql <<END
                  CREATE USER IF NOT EXISTS mesh;
                  ALTER USER mesh WITH PASSWORD $(literal "$PASSWORD");
                  CREATE DATABASE IF NOT EXISTS world;
                  ALTER DATABASE world OWNER TO mesh;
                  GRANT ALL ON SCHEMA world.public TO mesh;
                  END
                
                  # A restore makes root the owner of all tables.
                  rows "SELECT table_name FROM [SHOW TABLES FROM world]" | while read -r table; do echo "ALTER TABLE world.public.\"$table\" OWNER TO mesh;"; done | sql
              env:
                - { name: COCKROACH_CERTS_DIR, value: /trust }
                - { name: COCKROACH_HOST, value: cockroachdb-0.cockroachdb-headless }
                - { name: INITIALISE, value: "true" }
                - { name: CREATE_WORLD, value: "false" }
                - { name: REPLICATION_FACTOR, value: "5" }
                - { name: ONLY_LICENCE, value: "false" }
                - { name: PASSWORD, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-password } } }
                - { name: LICENCE, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-licence, optional: true } } }
              volumeMounts: [{ name: root, mountPath: /trust }, { name: licence, mountPath: /licence }, { name: tmp, mountPath: /tmp }]
            - name: ops
              image: ops:latest
              imagePullPolicy: IfNotPresent
              resources:
                requests: { cpu: "20m", memory: 64Mi }
                limits: { cpu: "1", memory: 512Mi }
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
                readOnlyRootFilesystem: true
              args:
                - restore
                - --key-file=/key/backup-key
                - "--from=s3://YOUR-BUCKET/planet/daily?AUTH=implicit"
              env:
                - { name: ConnectionStrings__world, value: "Host=cockroachdb-public;Port=26257;Database=world;Username=mesh;SSL Mode=VerifyFull;Root Certificate=/trust/ca.crt;SSL Certificate=/trust/tls.crt;SSL Key=/trust/tls.key;Username=root;GSS Encryption Mode=Disable" }
                - { name: Accounts__Keys, valueFrom: { secretKeyRef: { name: mesh-secrets, key: account-keys } } }
              volumeMounts: [{ name: key, mountPath: /key }, { name: trust, mountPath: /trust }, { name: tmp, mountPath: /tmp }]
          containers:
            - name: owner
              image: docker.io/cockroachdb/cockroach:v25.4.14
              imagePullPolicy: IfNotPresent
              resources:
                requests: { cpu: "20m", memory: 64Mi }
                limits: { cpu: "1", memory: 512Mi }
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
                readOnlyRootFilesystem: true
              command:
                - bash
                - -c
                - |
                  PATH=/cockroach:$PATH
                  # Initialises the cluster, sets the licence and the replication factor, and creates the mesh's user and database. It is idempotent.
                  set -euo pipefail
                  : "${PASSWORD:?The secret database-password is empty.}"
                  sql() { cockroach sql "$@"; }
                  rows() { sql --format=tsv --execute="$1" | tail -n +2; }
                  literal() { local quote="'"; printf "'%s'" "${1//$quote/$quote$quote}"; }
                
                  until [[ $INITIALISE != true || $ONLY_LICENCE == true ]] || said=$(cockroach init 2>&1) || [[ $said == *"already been initialized"* ]]; do
                    echo "$said"
                    sleep 5
                  done
                
                  # First, because a cluster without a licence may be throttled already.
                  [ ! -s /licence/database-licence ] || LICENCE=$(< /licence/database-licence)
                  [ -z "${LICENCE:-}" ] || sql <<< "SET CLUSTER SETTING enterprise.license = $(literal "$LICENCE");"
                  [ "$ONLY_LICENCE" != true ] || exit 0
                
                  # start-single-node sets every replication factor to 1; with more nodes, the system ranges get their default of 5 back. No factor is ever lowered.
                  if [ "$REPLICATION_FACTOR" -gt 1 ]; then
                    rows "SELECT target, regexp_extract(raw_config_sql, 'num_replicas = ([0-9]+)') FROM [SHOW ALL ZONE CONFIGURATIONS]" | while IFS=$'\t' read -r zone factor; do
                      if [ "$zone" = "RANGE default" ]; then
                        [ "$factor" -ge "$REPLICATION_FACTOR" ] || echo "ALTER $zone CONFIGURE ZONE USING num_replicas = $REPLICATION_FACTOR;"
                      elif [[ $factor == 1 && $zone =~ ^(RANGE\ |DATABASE\ system$|TABLE\ system\.) ]]; then
                        echo "ALTER $zone CONFIGURE ZONE USING num_replicas = 5;"
                      fi
                    done | sql
                  fi
                
                  # The jobs of deploy/restore leave it to the restore to create the database: in an empty one, services that still run would begin a new world.
                  found=$(rows "SELECT datname FROM pg_database WHERE datname = 'world'")
                  [[ -n $found || $CREATE_WORLD == true ]] || exit 0
                  if [[ -z $found && -z ${LICENCE:-} && -n ${LICENCE_CHOICES:-} ]]; then
                    echo "No world was created. $LICENCE_CHOICES" >&2
                    exit 1
                  fi
                
                  sql <<END
                  CREATE USER IF NOT EXISTS mesh;
                  ALTER USER mesh WITH PASSWORD $(literal "$PASSWORD");
                  CREATE DATABASE IF NOT EXISTS world;
                  ALTER DATABASE world OWNER TO mesh;
                  GRANT ALL ON SCHEMA world.public TO mesh;
                  END
                
                  # A restore makes root the owner of all tables.
                  rows "SELECT table_name FROM [SHOW TABLES FROM world]" | while read -r table; do echo "ALTER TABLE world.public.\"$table\" OWNER TO mesh;"; done | sql
              env:
                - { name: COCKROACH_CERTS_DIR, value: /trust }
                - { name: COCKROACH_HOST, value: cockroachdb-0.cockroachdb-headless }
                - { name: INITIALISE, value: "true" }
                - { name: CREATE_WORLD, value: "false" }
                - { name: REPLICATION_FACTOR, value: "5" }
                - { name: ONLY_LICENCE, value: "false" }
                - { name: PASSWORD, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-password } } }
                - { name: LICENCE, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-licence, optional: true } } }
              volumeMounts: [{ name: root, mountPath: /trust }, { name: licence, mountPath: /licence }, { name: tmp, mountPath: /tmp }]
          volumes:
            - { name: key, secret: { secretName: mesh-secrets, items: [{ key: backup-key, path: backup-key }] } }
            - { name: trust, secret: { secretName: root-tls, defaultMode: 288 } }
            - { name: tmp, emptyDir: {} }
            - { name: licence, secret: { secretName: database-licence, optional: true } }
            - name: root
              secret:
                secretName: root-tls
                defaultMode: 288
                items: [{ key: ca.crt, path: ca.crt }, { key: tls.crt, path: client.root.crt }, { key: tls.key, path: client.root.key }]
---
# Source: planetary-survival/charts/platform/templates/front/doors.yaml
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: gateway
  namespace: planetary-survival
  labels: { planetary-survival/role: gateway }
  annotations: {"alb.ingress.kubernetes.io/listen-ports":"[{\"HTTP\": 80}, {\"HTTPS\": 443}]","alb.ingress.kubernetes.io/ssl-policy":"ELBSecurityPolicy-TLS13-1-3-2021-06","alb.ingress.kubernetes.io/ssl-redirect":"443","appgw.ingress.kubernetes.io/ssl-redirect":"true","haproxy-ingress.github.io/ssl-options-host":"ssl-min-ver TLSv1.3","haproxy-ingress.github.io/ssl-redirect":"true","haproxy.org/ssl-redirect":"true","ingress.cilium.io/force-https":"enabled","ingress.kubernetes.io/force-ssl-redirect":"true","kubernetes.io/ingress.allow-http":"false","nginx.ingress.kubernetes.io/force-ssl-redirect":"true","nginx.ingress.kubernetes.io/ssl-ciphers":"PSK-AES256-GCM-SHA384","projectcontour.io/tls-minimum-protocol-version":"1.3","traefik.ingress.kubernetes.io/router.tls":"true"}
spec:
  tls:
    - secretName: gateway-tls
      hosts: [planetary-survival.example.com, api.planetary-survival.example.com, coordinator.planetary-survival.example.com, monitoring.planetary-survival.example.com]
  rules:
    - host: planetary-survival.example.com
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: gateway-service, port: { name: http } } } }] }
    - host: api.planetary-survival.example.com
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: gateway-service, port: { name: http } } } }] }
    - host: coordinator.planetary-survival.example.com
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: gateway-service, port: { name: http } } } }] }
    - host: monitoring.planetary-survival.example.com
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: gateway-service, port: { name: http } } } }] }
---
# Source: planetary-survival/charts/platform/templates/cluster/certificates.yaml
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: cockroachdb-tls
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  secretName: cockroachdb-tls
  commonName: node
  dnsNames: ["localhost","cockroachdb-public","*.cockroachdb-headless","*.cockroachdb-headless.planetary-survival.svc.cluster.local"]
  usages: [digital signature, key encipherment, client auth, server auth]
  duration: 26280h
  issuerRef: { kind: Issuer, name: authority }
---
# Source: planetary-survival/charts/platform/templates/cluster/certificates.yaml
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: mesh-tls
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  secretName: mesh-tls
  commonName: mesh
  dnsNames: []
  usages: [digital signature, key encipherment, client auth]
  duration: 26280h
  issuerRef: { kind: Issuer, name: authority }
---
# Source: planetary-survival/charts/platform/templates/cluster/certificates.yaml
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: redis-tls
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  secretName: redis-tls
  commonName: redis-master
  dnsNames: ["redis-master"]
  usages: [digital signature, key encipherment, client auth, server auth]
  duration: 26280h
  issuerRef: { kind: Issuer, name: authority }
---
# Source: planetary-survival/charts/platform/templates/cluster/certificates.yaml
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: root-tls
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  secretName: root-tls
  commonName: root
  dnsNames: []
  usages: [digital signature, key encipherment, client auth]
  duration: 26280h
  issuerRef: { kind: Issuer, name: authority }
---
# Source: planetary-survival/charts/platform/templates/cluster/certificates.yaml
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: authority
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  secretName: authority-tls
  commonName: Planetary Survival
  isCA: true
  duration: 175200h
  privateKey: { rotationPolicy: Never }
  issuerRef: { kind: Issuer, name: self }
---
# Source: planetary-survival/charts/platform/templates/front/certificate.yaml
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: gateway
  namespace: planetary-survival
  labels: { planetary-survival/role: gateway }
spec:
  secretName: gateway-tls
  dnsNames: [planetary-survival.example.com, api.planetary-survival.example.com, coordinator.planetary-survival.example.com, monitoring.planetary-survival.example.com]
  issuerRef: { kind: ClusterIssuer, name: letsencrypt }
---
# Source: planetary-survival/charts/platform/templates/cluster/secrets.yaml
apiVersion: external-secrets.io/v1
kind: ClusterSecretStore
metadata: { name: planetary-survival }
spec:
  conditions: [{ namespaces: [planetary-survival, monitoring] }]
  provider:
    vault: {"auth":{"kubernetes":{"mountPath":"kubernetes","role":"planetary-survival"}},"path":"secret","server":"https://vault.example.com","version":"v2"}
---
# Source: planetary-survival/charts/platform/templates/cluster/secrets.yaml
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: database-licence
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  refreshInterval: 5m
  secretStoreRef: { kind: ClusterSecretStore, name: planetary-survival }
  target: { name: database-licence, creationPolicy: Owner }
  data:
    - { secretKey: database-licence, remoteRef: { key: "planetary-survival", property: database-licence } }
---
# Source: planetary-survival/charts/platform/templates/cluster/secrets.yaml
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: mesh-secrets
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec:
  refreshInterval: 5m
  secretStoreRef: { kind: ClusterSecretStore, name: planetary-survival }
  target: { name: mesh-secrets, creationPolicy: Orphan }
  data:
    - { secretKey: mesh-secret, remoteRef: { key: "planetary-survival", property: mesh-secret } }
    - { secretKey: ticket-secret, remoteRef: { key: "planetary-survival", property: ticket-secret } }
    - { secretKey: account-keys, remoteRef: { key: "planetary-survival", property: account-keys } }
    - { secretKey: database-password, remoteRef: { key: "planetary-survival", property: database-password } }
    - { secretKey: cache-password, remoteRef: { key: "planetary-survival", property: cache-password } }
    - { secretKey: backup-key, remoteRef: { key: "planetary-survival", property: backup-key } }
---
# Source: planetary-survival/charts/platform/templates/cluster/secrets.yaml
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: monitoring-secrets
  namespace: monitoring
  labels: { planetary-survival/role: grafana }
spec:
  refreshInterval: 5m
  secretStoreRef: { kind: ClusterSecretStore, name: planetary-survival }
  target: { name: monitoring-secrets, creationPolicy: Orphan }
  data:
    - { secretKey: grafana-password, remoteRef: { key: "planetary-survival", property: grafana-password } }
---
# Source: planetary-survival/charts/platform/templates/cluster/secrets.yaml
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: pagerduty-key
  namespace: monitoring
  labels: { planetary-survival/role: grafana }
spec:
  refreshInterval: 5m
  secretStoreRef: { kind: ClusterSecretStore, name: planetary-survival }
  target: { name: pagerduty-key, creationPolicy: Owner }
  data:
    - { secretKey: pagerduty-key, remoteRef: { key: "planetary-survival", property: pagerduty-key } }
---
# Source: planetary-survival/charts/platform/templates/cluster/secrets.yaml
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: slack-url
  namespace: monitoring
  labels: { planetary-survival/role: grafana }
spec:
  refreshInterval: 5m
  secretStoreRef: { kind: ClusterSecretStore, name: planetary-survival }
  target: { name: slack-url, creationPolicy: Owner }
  data:
    - { secretKey: slack-url, remoteRef: { key: "planetary-survival", property: slack-url } }
---
# Source: planetary-survival/charts/platform/templates/cluster/certificates.yaml
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: self
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec: { selfSigned: {} }
---
# Source: planetary-survival/charts/platform/templates/cluster/certificates.yaml
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: authority
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
spec: { ca: { secretName: authority-tls } }
---
# Source: planetary-survival/charts/platform/templates/mesh/scaling.yaml
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: game-server
  namespace: planetary-survival
  labels: { planetary-survival/role: game-server }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: game-server }
  minReplicaCount: 3
  maxReplicaCount: 100
  advanced: { horizontalPodAutoscalerConfig: { behavior: {"scaleDown":{"selectPolicy":"Disabled"},"scaleUp":{"stabilizationWindowSeconds":60}} } }
  triggers:
    - { type: cpu, metricType: Utilization, metadata: { value: "70" } }
    - { type: memory, metricType: Utilization, metadata: { value: "75" } }
    - type: prometheus
      name: players
      metricType: AverageValue
      metadata:
        serverAddress: http://prometheus.monitoring:9090/prometheus
        query: "sum(active_players)"
        threshold: "40"
    - type: prometheus
      name: ticks
      metricType: Value
      metadata:
        serverAddress: http://prometheus.monitoring:9090/prometheus
        query: "1.2 * (avg(avg_over_time(server_fps_avg[1m])) < bool 88)"
        threshold: "1"
---
# Source: planetary-survival/charts/platform/templates/mesh/scaling.yaml
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: gateway
  namespace: planetary-survival
  labels: { planetary-survival/role: gateway }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: gateway }
  minReplicaCount: 2
  maxReplicaCount: 10
  advanced: { horizontalPodAutoscalerConfig: { behavior: {"scaleDown":{"policies":[{"periodSeconds":120,"type":"Pods","value":1}],"stabilizationWindowSeconds":600},"scaleUp":{"stabilizationWindowSeconds":60}} } }
  triggers:
    - { type: cpu, metricType: Utilization, metadata: { value: "70" } }
---
# Source: planetary-survival/charts/platform/templates/mesh/scaling.yaml
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: mesh-coordinator
  namespace: planetary-survival
  labels: { planetary-survival/role: mesh-coordinator }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: mesh-coordinator }
  minReplicaCount: 5
  maxReplicaCount: 5
  advanced: { horizontalPodAutoscalerConfig: { behavior: {"scaleDown":{"selectPolicy":"Disabled"},"scaleUp":{"stabilizationWindowSeconds":60}} } }
  triggers:
    - { type: cpu, metricType: Utilization, metadata: { value: "70" } }
---
# Source: planetary-survival/charts/platform/templates/cluster/guard.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: planetary-survival-guard }
spec:
  matchConstraints:
    namespaceSelector:
      matchExpressions:
        - { key: kubernetes.io/metadata.name, operator: In, values: ["planetary-survival","monitoring"] }
    resourceRules:
      - { apiGroups: [""], apiVersions: [v1], resources: [secrets], resourceNames: ["backup-store","cockroachdb-tls","internal-authority","mesh-secrets","mesh-tls","monitoring-secrets","redis-tls","root-tls"], operations: [UPDATE] }
      - { apiGroups: [""], apiVersions: [v1], resources: [configmaps], resourceNames: [mesh-settings], operations: [UPDATE] }
      - apiGroups: [apps, autoscaling, keda.sh]
        apiVersions: ["*"]
        resources: [statefulsets, horizontalpodautoscalers, scaledobjects]
        resourceNames: [cockroachdb, mesh-coordinator]
        operations: [UPDATE]
  variables:
    - expression: '["ca.crt","tls.crt","tls.key","password","mesh-secret","ticket-secret","account-keys","database-password","cache-password","backup-key","grafana-password"]'
      name: needed
    - expression: request.kind.kind == 'Secret'
      name: isSecret
    - expression: dyn(oldObject).?data.orValue({})
      name: before
    - expression: dyn(object).?data.orValue({})
      name: after
    - expression: variables.before.filter(key, variables.before[key] != null && variables.before[key]
        != '')
      name: filled
    - expression: variables.filled.filter(key, !(key in variables.after) || variables.after[key]
        == null || variables.after[key] == '')
      name: lost
    - expression: variables.filled.filter(key, key in variables.after && variables.after[key]
        != variables.before[key])
      name: changed
    - expression: dyn(oldObject).?spec.orValue({})
      name: was
    - expression: dyn(object).?spec.orValue({})
      name: is
    - expression: dyn(oldObject).?status.orValue({})
      name: status
    - expression: variables.status.?readyReplicas.orValue(0)
      name: ready
    - expression: variables.was.?replicas.orValue(0) - variables.ready
      name: down
    - expression: object.metadata.?annotations[?'planetary-survival/mend'].orValue('').split(',').filter(p,
        p.startsWith(request.name))
      name: mended
  validations:
    - expression: '!variables.isSecret || !request.?options.?fieldManager.orValue('''').contains(''helm'')
        || size(variables.changed + variables.lost) == 0'
      message: Helm may not replace keys, so this secret is kept. Helm still applies the
        other objects, and the next upgrade works as usual.
    - expression: '!variables.isSecret || !variables.lost.exists(key, key in variables.needed)'
      messageExpression: '''The mesh needs its keys, so they may not be emptied or removed:
        '' + variables.lost.join('', '')'
    - expression: oldObject.metadata.?annotations[?'reconcile.external-secrets.io/data-hash'].hasValue()
        || !object.metadata.?annotations[?'reconcile.external-secrets.io/data-hash'].hasValue()
        || size(variables.changed) == 0
      messageExpression: '''The secret store has other keys than the mesh uses. Copy these
        into the store: '' + variables.changed.join('', '')'
    - expression: request.name != 'cockroachdb' || variables.is.?replicas.orValue(0) >=
        variables.was.?replicas.orValue(0)
      message: An update may not remove database nodes, so they are kept as they are.
        Set platform.database.replicas to their number.
    - expression: '!variables.lost.exists(key, key.startsWith(''Raft__Members__'')) &&
        [''maxReplicas'', ''maxReplicaCount''].all(max, variables.is[?max].orValue(0)
        >= variables.was[?max].orValue(0))'
      message: An update may not remove coordinators, since any may be a Raft voter. Set
        platform.coordinators to their number.
    - expression: variables.ready == 0 || variables.down <= size(variables.mended) ||
        variables.is.template == variables.was.template || variables.down == 1 && variables.status.?updatedReplicas.orValue(0)
        == 1 && variables.status.currentRevision != variables.status.updateRevision
      messageExpression: '''A pod of '' + request.name + '' is not ready, and this update
        would stop another. '' + ''Wait for it, or name it in platform.mend if the update
        mends it.'''
---
# Source: planetary-survival/charts/platform/templates/cluster/guard.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: planetary-survival-guard }
spec: { policyName: planetary-survival-guard, validationActions: [Deny] }
---
# Source: planetary-survival/charts/platform/templates/cluster/rights.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ops
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
  annotations: {"helm.sh/hook":"pre-install,pre-upgrade"}
automountServiceAccountToken: false
---
# Source: planetary-survival/charts/platform/templates/tests/smoke.yaml
apiVersion: v1
kind: Pod
metadata:
  name: smoke-test
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
  annotations: { helm.sh/hook: test }
spec:
  enableServiceLinks: false
  securityContext:
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    runAsGroup: 1000
    runAsNonRoot: true
    runAsUser: 1000
    seccompProfile:
      type: RuntimeDefault
  serviceAccountName: ops
  restartPolicy: Never
  containers:
    - name: ops
      image: ops:latest
      imagePullPolicy: IfNotPresent
      resources:
        requests: { cpu: "20m", memory: 64Mi }
        limits: { cpu: "1", memory: 512Mi }
      securityContext:
        allowPrivilegeEscalation: false
        capabilities: { drop: [ALL] }
        readOnlyRootFilesystem: true
      args: [smoke, --gateway=http://gateway-service:8080, --relay-host=game-server-lb]
      volumeMounts: [{ name: tmp, mountPath: /tmp }]
  volumes: [{ name: tmp, emptyDir: {} }]
---
# Source: planetary-survival/charts/platform/templates/stores/backups.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: backup-before-deployment-701c263d
  namespace: planetary-survival
  labels: { planetary-survival/role: ops }
  annotations: { helm.sh/hook: pre-upgrade, helm.sh/hook-weight: "5" }
spec:
  activeDeadlineSeconds: 10800
  backoffLimit: 2
  template:
    metadata:
      labels:
        planetary-survival/role: ops
    spec:
      containers:
      - args:
        - backup
        - --keep-days=7
        - --key-file=/key/backup-key
        - --to=s3://YOUR-BUCKET/planet/deployments?AUTH=implicit
        - --if-file=/access/3017ea878ebcca50
        env:
        - name: ConnectionStrings__world
          value: Host=cockroachdb-public;Port=26257;Database=world;Username=mesh;SSL
            Mode=VerifyFull;Root Certificate=/trust/ca.crt;SSL Certificate=/trust/tls.crt;SSL
            Key=/trust/tls.key;Username=root;GSS Encryption Mode=Disable
        image: ops:latest
        imagePullPolicy: IfNotPresent
        name: ops
        resources:
          limits:
            cpu: "1"
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /key
          name: key
        - mountPath: /trust
          name: trust
        - mountPath: /tmp
          name: tmp
        - mountPath: /access
          name: access
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: ops
      volumes:
      - name: key
        secret:
          items:
          - key: backup-key
            path: backup-key
          optional: true
          secretName: mesh-secrets
      - name: trust
        secret:
          defaultMode: 288
          optional: true
          secretName: root-tls
      - emptyDir: {}
        name: tmp
      - configMap:
          name: backup-access
          optional: true
        name: access
  ttlSecondsAfterFinished: 86400
