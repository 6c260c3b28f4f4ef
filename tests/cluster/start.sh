# shellcheck shell=bash disable=SC2154
# Starts the cluster in the drill's namespaces: network, control plane, nodes, and what a cloud would add.

step_start() {
  start_network
  start_control_plane
  background registry serve_registry "$registry"
  mkdir -p "$work/bucket/backups" "$work/volumes"
  background bucket rclone serve s3 "$work/bucket" --addr "$outside:9000" --auth-key drill,drill-secret --config ''
  cat > "$work/Corefile" << END
cluster.local {
  kubernetes {
    kubeconfig $KUBECONFIG
  }
}
. {
  template ANY ANY {
    rcode NXDOMAIN
  }
}
END
  background dns coredns -conf "$work/Corefile"

  local node
  for node in "${nodes[@]}"; do background "node-$node" "$here/node" "$node"; done
  for node in "${nodes[@]}"; do await 120 "node-$node is ready" kubectl wait --for=condition=Ready "node/node-$node"; done
  create_volumes
  background balancer balance
  result "${#nodes[@]} nodes, Kubernetes $(kubectl get node node-1 -o 'jsonpath={.status.nodeInfo.kubeletVersion}, {.status.nodeInfo.containerRuntimeVersion}')"
}

# Runs a command until the drill ends: LOG COMMAND...
background() { "${@:2}" > "$logs/$1.log" 2>&1 & }

# This namespace has no default route, and none to the pods. The players run here, so they reach the mesh only through the load balancer.
start_network() {
  mount -t tmpfs tmpfs /run
  ip link set lo up
  ip link add switch type bridge
  ip address add "$outside/24" dev switch
  ip link set switch up
  echo 1 > /proc/sys/net/ipv4/fib_multipath_hash_policy

  local node other
  for node in "${nodes[@]}"; do
    ip netns add "node-$node"
    ip link add "node-$node" master switch up type veth peer eth0 netns "node-$node"
    ip -n "node-$node" -batch - << END
link set lo up
link set eth0 up
address add 10.250.0.1$node/24 dev eth0
route add default via $outside
END
    for other in "${nodes[@]}"; do [ "$other" = "$node" ] || ip -n "node-$node" route add "10.244.$other.0/24" via "10.250.0.1$other"; done
  done
}

# Writes NAME.crt and NAME.key, signed by the drill's authority unless that is what it makes: NAME SUBJECT OPTION...
certify() {
  local signer=(-CA "$pki/ca.crt" -CAkey "$pki/ca.key" -addext basicConstraints=CA:false)
  [ "$1" != ca ] || signer=()
  openssl req -x509 -newkey rsa:2048 -noenc -days 2 -subj "$2" -keyout "$pki/$1.key" -out "$pki/$1.crt" "${signer[@]}" "${@:3}" 2>> "$logs/openssl.log"
}

# Kubernetes' own components share one administrator's certificate. The chart's pods have only the rights that the chart gives them.
start_control_plane() {
  pki=$work/pki
  mkdir -p "$pki"
  certify ca /CN=drill
  certify admin /O=system:masters/CN=admin
  certify api /CN=api -addext "subjectAltName=IP:$outside,IP:10.96.0.1,DNS:kubernetes.default.svc"
  certify gateway /CN=gateway -addext "subjectAltName=IP:$balancer"
  export KUBECONFIG=$pki/kubeconfig
  cat > "$KUBECONFIG" << END
{ apiVersion: v1, kind: Config, current-context: drill, contexts: [{ name: drill, context: { cluster: drill, user: admin } }],
  clusters: [{ name: drill, cluster: { server: "https://$outside:6443", certificate-authority: ca.crt } }],
  users: [{ name: admin, user: { client-certificate: admin.crt, client-key: admin.key } }] }
END

  # conda-forge's etcd 3.4.16 lacks the progress notifications that WatchList needs: watches would time out.
  background etcd etcd --data-dir=/run/etcd
  background api-server kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address="$outside" --service-cluster-ip-range=10.96.0.0/16 \
    --authorization-mode=RBAC --client-ca-file="$pki/ca.crt" --tls-cert-file="$pki/api.crt" --tls-private-key-file="$pki/api.key" \
    --service-account-issuer=https://kubernetes.default.svc --service-account-key-file="$pki/api.crt" --service-account-signing-key-file="$pki/api.key" \
    --kubelet-client-certificate="$pki/admin.crt" --kubelet-client-key="$pki/admin.key" --kubelet-preferred-address-types=InternalIP \
    --feature-gates=WatchList=false
  await 120 "the API server is ready" kubectl get --raw /readyz
  background controllers kube-controller-manager --kubeconfig="$KUBECONFIG" --leader-elect=false --root-ca-file="$pki/ca.crt" \
    --service-account-private-key-file="$pki/api.key" --flex-volume-plugin-dir="$work/plugins"
  background scheduler kube-scheduler --kubeconfig="$KUBECONFIG" --leader-elect=false
}

# Every node can mount every volume, as with a cloud's network disks. A released volume is never used again.
create_volumes() {
  local volume
  {
    echo "{ apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: shared }, provisioner: kubernetes.io/no-provisioner }"
    for volume in $(seq 50); do
      mkdir -p "$work/volumes/$volume/lost+found"
      echo "---
apiVersion: v1
kind: PersistentVolume
metadata: { name: volume-$volume }
spec: { storageClassName: shared, capacity: { storage: 100Gi }, accessModes: [ReadWriteOnce], local: { path: /volumes/$volume },
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/os, operator: Exists }] }] } } }"
    done
  } | sed '1s/^/---\n/' | kubectl create -f -
}

# A layer 4 load balancer. It gives the Services its address, and hashes flows over the nodes whose health check reports a gateway.
balance() {
  local port edge hops node service
  while sleep 1; do
    if [ -z "${port:-}" ]; then
      edge=$(k get service game-server-lb gateway-edge --ignore-not-found -o name) && [ -n "$edge" ] || continue
      port=$(k get "$edge" -o 'jsonpath={.spec.healthCheckNodePort}') || continue
      for service in "${edge#*/}" gateway-lb; do
        k patch service "$service" --subresource=status -p "{\"status\": {\"loadBalancer\": {\"ingress\": [{\"ip\": \"$balancer\"}]}}}" || port=
      done
    fi

    hops=()
    for node in "${nodes[@]}"; do ! curl -fs -m 2 -o /dev/null "http://10.250.0.1$node:$port/healthz" || hops+=(nexthop via "10.250.0.1$node"); done
    if [ ${#hops[@]} -gt 0 ]; then ip route replace "$balancer" src "$outside" "${hops[@]}"; else port=; fi
  done
}
