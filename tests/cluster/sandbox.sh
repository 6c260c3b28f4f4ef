# shellcheck shell=bash disable=SC2154
# A Debian tree in namespaces and cgroups of its own, for ./build cluster and ./build platforms. The caller sets $drill_name, $cache, $work and $logs.

fail() { echo "$drill_name: $*" >&2; exit 1; }

# Retries a command until it succeeds: SECONDS WHAT COMMAND...
await() {
  local deadline=$((SECONDS + $1)) said
  until said=$("${@:3}" 2>&1); do
    [ $SECONDS -lt $deadline ] || fail "Waited $1 s in vain until $2. $said"
    sleep 2
  done
}

# Runs a step and keeps its output in a log: STEP.
run() {
  local began=$SECONDS log=$logs/prepare-$1.log
  "$1" > "$log" 2>&1 &
  wait $! || { tail -n 20 "$log" >&2; fail "Preparing $1 failed. See $log."; }
  printf 'prepared %-16s %4d s\n' "$1" $((SECONDS - began))
}

# Runs a step unless it has succeeded with the same code and inputs: STEP INPUTS...
cached() {
  local stamp=$cache/$1.done inputs
  inputs=$(declare -f "$1"; echo "${@:2}")
  [ "$(cat "$stamp" 2> /dev/null)" != "$inputs" ] || return 0
  rm -f "$stamp"
  run "$1"
  echo "$inputs" > "$stamp"
}

# Takes the lock on descriptor 9, creates $work and $logs, and removes $work and the cgroups at exit.
open_sandbox() {
  local controllers path mount
  mkdir -p "$cache"
  exec 9> "$cache/lock"
  flock -n 9 || fail "Another ./build $drill_name is running."

  # This process's cgroup in each hierarchy. Everything runs in a child of it, so its limits still apply.
  cgroups=()
  while IFS=: read -r _ controllers path; do
    if [ -z "$controllers" ]; then mount=$(findmnt -n -f -t cgroup2 -o TARGET); else mount=$(findmnt -n -f -t cgroup -O "$controllers" -o TARGET); fi ||
      continue
    # With cgroup v2, a cgroup that has processes cannot pass controllers on to its children, so the child is one of the root.
    [ "$mount" != /sys/fs/cgroup ] || path=
    cgroups+=("$mount${path%/}/planetary-survival-$drill_name")
  done < /proc/self/cgroup

  # A run that was killed has left its files and empty cgroups.
  clean_up
  trap clean_up EXIT
  rm -rf "$logs"
  mkdir -p "$work" "$logs"
}

clean_up() {
  local cgroup
  for cgroup in "${cgroups[@]}"; do
    [ ! -d "$cgroup" ] || await 60 "$cgroup is removed" find "$cgroup" -depth -type d -delete
  done
  rm -rf --one-file-system "$work"
}

# Runs a command as process 1 of new namespaces: when it ends, the kernel ends everything else, and the networks and mounts disappear.
run_isolated() {
  CGROUPS=${cgroups[*]} setpriv --pdeathsig KILL unshare --net --mount --pid --ipc --uts --fork --kill-child --mount-proc "$@" &
  isolated=$!
  trap '{ kill -KILL $isolated; wait $isolated; } 2> /dev/null || fail "Interrupted."' INT TERM
  wait $isolated
}

# Moves this process into a child of the sandbox's cgroups: NAME.
enter_cgroups() {
  local parent cgroup file
  for parent in ${CGROUPS:?}; do
    for cgroup in "$parent" "$parent/$1"; do
      mkdir -p "$cgroup"
      for file in cpuset.cpus cpuset.mems; do
        [[ ! -f $cgroup/$file || -f $cgroup/cgroup.controllers ]] || cat "$cgroup/../$file" > "$cgroup/$file"
      done
    done
    [ "${parent%/*}" != /sys/fs/cgroup ] || sed -E 's/[a-z]+/+&/g' "$parent/cgroup.controllers" > "$parent/cgroup.subtree_control"
    # With the default weight, all nodes together would get no more CPU than one thread of the control plane.
    [ ! -f "$parent/cpu.shares" ] || echo 8192 > "$parent/cpu.shares"
    [ ! -f "$parent/cpu.weight" ] || echo 800 > "$parent/cpu.weight"
    echo $$ > "$cgroup/cgroup.procs"
  done
}

# Mounts a writable copy of the Debian tree at HOME/root: HOME.
mount_machine() {
  local root=$1/root controllers
  mkdir -p "$1"/{root,upper,scratch} "$1"/var/{lib,log}
  mount -t overlay overlay -o "lowerdir=$cache/debian,upperdir=$1/upper,workdir=$1/scratch" "$root"
  mount --bind "$1/var" "$root/var"
  ln -sfn /run "$root/var/run"
  mount --rbind /dev "$root/dev"
  mount -t tmpfs tmpfs "$root/run"
  mount -t sysfs -o ro sysfs "$root/sys"
  : > "$root/etc/resolv.conf"

  # Of the kernel's settings, only those of the machine's own network are writable.
  mount -t proc proc "$root/proc"
  mount --bind "$root/proc/sys/net" "$root/proc/sys/net"
  mount --rbind "$root/proc/sys" "$root/proc/sys"
  mount -o remount,bind,ro "$root/proc/sys"

  # In a cgroup namespace, these mounts show only the machine's own cgroups.
  if grep -qv '^0::' /proc/self/cgroup; then
    mount -t tmpfs tmpfs "$root/sys/fs/cgroup"
    while IFS=: read -r _ controllers _; do
      [ -n "$controllers" ] || continue
      mkdir "$root/sys/fs/cgroup/${controllers#name=}"
      mount -t cgroup -o "${controllers/#name=/none,name=}" cgroup "$root/sys/fs/cgroup/${controllers#name=}"
    done < /proc/self/cgroup
  else
    mount -t cgroup2 cgroup2 "$root/sys/fs/cgroup"
    mkdir "$root/sys/fs/cgroup/system"
    echo 0 > "$root/sys/fs/cgroup/system/cgroup.procs"
  fi
}

# Makes HOME/root the root file system: HOME.
enter_machine() {
  mkdir -p "$1/root/host"
  cd "$1/root" || return
  pivot_root . host
  export PATH=/usr/sbin:/usr/bin
  hash -r
  umount -l /host
  mount --make-rshared /
}
