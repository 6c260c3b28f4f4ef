# shellcheck shell=bash disable=SC2034
# What the scripts in this folder share. README.md describes them.

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=sandbox.sh
. "$here/sandbox.sh"
drill_name=cluster
checkout=${here%/tests/cluster}
export CLUSTER_CACHE=${CLUSTER_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/planetary-survival-cluster}
cache=$CLUSTER_CACHE
logs=$checkout/artifacts/cluster
work=$cache/run
release=3f13dab5 # 2.0

# The control plane, the registry, DNS, the bucket and the players are at $outside. Node N is 10.250.0.1N, and its pods are in 10.244.N.0/24.
outside=10.250.0.1
balancer=10.251.0.1
registry=$outside:5000
nodes=(1 2)

# Serves the cached images: ADDRESS.
serve_registry() {
  exec "$cache/debian/usr/bin/docker-registry" serve <(echo "{ version: 0.1, log: { level: warn }, http: { addr: '$1' },
    storage: { filesystem: { rootdirectory: '$cache/registry' } } }")
}
