# shellcheck shell=bash
# The variables and programs of a run of CI, and of a scheduled soak run. Source it from the repository's root.
export CI=true DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 TESTINGPLATFORM_TELEMETRY_OPTOUT=1 ASPIRE_CLI_TELEMETRY_OPTOUT=1

# The tests start many meshes, so all precompiled images pay off.
export Precompile=true

# MSBuild and the compiler would spend much of their time profiling and remapping their own code. The services and tests have these settings anyway.
export DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0

# Aspire's orchestrator, Helm and Kubernetes are Go programs, which collect garbage less often with this.
export GOGC=400

programs=${TMPDIR:-/tmp}/planetary-survival-programs
export PATH="$PATH:$programs/bin"

install_programs() {
  bash .ci/install-packages || { echo "The optional packages could not be installed."; return 1; }
  install_from_conda_forge || { echo "Helm, Kubernetes, CockroachDB, SeaweedFS and actionlint could not be installed."; return 1; }
}

# Debian has no Helm, no CockroachDB, no SeaweedFS, no actionlint and no Kubernetes of these years.
install_from_conda_forge() {
  type helm kubectl kube-apiserver kube-controller-manager etcd cockroach weed actionlint >/dev/null 2>&1 ||
    micromamba create -y -q -p "$programs" --override-channels -c conda-forge \
      kubernetes-helm=3.19 kubernetes-client=1.34 kubernetes-server=1.34 etcd=3.4 go-cockroach=19.2 seaweedfs=4.18 actionlint || return 1
  type helm4 >/dev/null 2>&1 || {
    micromamba create -y -q -p "$programs-helm4" --override-channels -c conda-forge kubernetes-helm=4.2 &&
      mkdir -p "$programs/bin" && ln -sf "$programs-helm4/bin/helm" "$programs/bin/helm4"
  }
}
