# For `kind create cluster --config`. Publishes the node ports of kubernetes/values/kind.yaml on this machine's loopback address.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
  - role: control-plane
    extraPortMappings:
      - { containerPort: 30777, hostPort: 7777, protocol: UDP, listenAddress: 127.0.0.1 }
      - { containerPort: 30443, hostPort: 8443, protocol: TCP, listenAddress: 127.0.0.1 }
