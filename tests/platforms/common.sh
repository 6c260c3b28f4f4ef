# shellcheck shell=bash disable=SC2034
# What the scripts in this folder share. README.md describes them.

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
checkout=${here%/tests/platforms}
# shellcheck source=tests/cluster/sandbox.sh
. "$checkout/tests/cluster/sandbox.sh"
drill_name=platforms
export PLATFORMS_CACHE=${PLATFORMS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/planetary-survival-platforms}
cache=$PLATFORMS_CACHE
logs=$checkout/artifacts/platforms
work=$cache/run
gateway=http://127.0.0.1:8080
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 TESTINGPLATFORM_TELEMETRY_OPTOUT=1

# The assembly of a project's ordinary build: FOLDER.
assembly() { compgen -G "$checkout/$1/bin/Debug/net*/${1##*/}.dll"; }

# Runs a check, keeps its output in a log, and prints the result: WHAT COMMAND...
check() {
  local began=$SECONDS log=$logs/${part:?}-${1//[^[:alnum:]]/-}.log
  # The background keeps "set -e" in force, and Wine needs a pipe for its output.
  { "${@:2}" < /dev/null 2>&1 | cat > "$log"; } &
  wait $! || { tail -n 20 "$log" >&2; fail "FAILED: $part: $1. See $log."; }
  printf 'passed   %-10s %-76s %4d s\n' "$part" "$1" $((SECONDS - began))
}

# Starts the AppHost on the folder $data, and waits until it is up: OPTION...
start_mesh() {
  local log=$logs/$part-apphost.log deadline=$((SECONDS + 300))
  [ ! -e "$log" ] || cat "$log" >> "$log.earlier"
  : > "$log"
  dotnet "$(assembly PlanetarySurvival.AppHost)" --data "${data:?}" --bots 0 --servers 2 "$@" >> "$log" 2>&1 &
  until grep -q 'is up' "$log"; do
    if ! kill -0 $! || [ $SECONDS -gt $deadline ]; then fail "The mesh did not start. $(cat "$log")"; fi
    sleep 1
  done
}

stop_mesh() {
  local apphost
  apphost=$(cat "$data/apphost.pid")
  kill "$apphost"
  await 200 "the AppHost has ended" test ! -e "/proc/$apphost/exe"
}

# Lets the sample log in, dig, cross a border and leave: the command that runs an assembly.
plays() {
  local said
  said=$("$@" "$(assembly samples/Walk)" "$gateway" 2>&1) || fail "$said"
  echo "$said"
  [[ $said = *'Dig: '*'crossed the border'*'Left.'* || $said = *'crossed the border'*'Dig: '*'Left.'* ]]
}
