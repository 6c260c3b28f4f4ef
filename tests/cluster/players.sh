# shellcheck shell=bash disable=SC2154
# The bots that play during the drill's steps, and what their reports must say. They log in over TLS and play through the relay.

players=6

# BUILD PREFIX
start_players() {
  report=${log%.log}-$2.json
  # Real players have machines of their own. Without priority, the bots stall for seconds while the nodes are busy.
  SSL_CERT_FILE=$work/pki/ca.crt nice -n -10 dotnet "$cache/bots-$1/Bots.dll" --gateway "https://$balancer" --count $players --relay 100 --prefix "$2" \
    --report "$report" > "${report%.json}.log" 2>&1 &
  crowd=$!
  await 180 "all bots are playing" are_playing "$2"
  sleep 5
}

are_playing() {
  [ "$(sql world "SELECT count(*) FROM accounts JOIN players USING (player) WHERE name LIKE '$1-%' AND online_incarnation IS NOT NULL")" = $players ]
}

stop_players() {
  kill -TERM $crowd
  wait $crowd
}

# Checks the report: JQ-CONDITION.
judge() {
  result "$(jq -r '"\(.disconnects) sessions lost; \(.inputs.safe) inputs acknowledged, \(.inputs.safeBroken) of them lost; " +
    "\(.items.lost + .structures.lost) items lost, \(.items.doubled + .structures.doubled) doubled; \(.transfers) transfers; " +
    "longest pause \([0, .pauses[].milliseconds] | max | round) ms"' "$report")"
  jq -e "$1"' and .players == .bots and .inputs.safe > 0 and .items.checks > 0
    and ([.inputs.safeBroken, .items.lost, .items.doubled, .structures.lost, .structures.doubled] | unique) == [0]' "$report" > /dev/null ||
    fail "$(cat "$work/result"). See $report."
}

# BUILD COMMAND...
play_through() {
  start_players "$1" bot
  "${@:2}"
  sleep 10
  stop_players || fail "Not all bots were playing at the end. See $report."
}

# Nobody may lose a session, or any input: BUILD COMMAND...
planned() {
  play_through "$@"
  judge '.disconnects == 0 and .failures == 0 and .inputs.lost == 0'
}

# Sessions may be lost, but nothing that was acknowledged: COMMAND...
unplanned() {
  play_through checkout "$@"
  judge true
}
