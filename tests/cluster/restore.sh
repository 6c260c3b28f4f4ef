# shellcheck shell=bash disable=SC2154
# The drill's steps from the backup to the restore.

step_backup() { planned checkout back_up; }

back_up() {
  local job
  for job in backup-daily restore-drill; do
    k create job "$job" --from="cronjob/$job"
    await 300 "the job $job has succeeded" k wait --for=condition=Complete "job/$job"
    k logs "job/$job"
  done
}

# Other players join after the backup, and are still playing when the volume goes.
step_lose_database() {
  k patch cronjob backup-hourly -p '{"spec": {"suspend": true}}'
  start_players checkout late
  k delete pvc/data-postgres-0 pod/postgres-0
  await 300 "an empty database is up" sql world 'SELECT 1'
  [ "$(sql world "SELECT to_regclass('accounts') IS NULL")" = t ] || fail "The database has survived."
  stop_players || echo "As expected, some bots had lost their sessions."
  result "PostgreSQL runs on a new, empty volume"
}

step_restore() {
  # The reference is the backup's file, opened without ops.
  local backups=("$work"/bucket/backups/planet/daily/*.sql.gpg) tables restore
  sql postgres 'CREATE DATABASE reference'
  gpg --batch --decrypt --passphrase-file <(k get secret mesh-secrets -o 'jsonpath={.data.backup-key}' | base64 -d) "${backups[-1]}" |
    k exec -i postgres-0 -- psql -q -v ON_ERROR_STOP=1 reference

  # A quota holds back the mesh's new pods, so that the restored database can be compared before they write to it.
  k create -f - << 'END'
apiVersion: v1
kind: ResourceQuota
metadata: { name: hold }
spec:
  hard: { pods: 0 }
  scopeSelector: { matchExpressions: [{ scopeName: PriorityClass, operator: Exists }] }
END
  "$checkout/deploy/restore" --yes &
  restore=$!
  await 900 "the restore job has succeeded" k wait --for=condition=Complete job/restore

  # A restore raises the fences, records itself in the audit log, and keeps the present accounts.
  tables=$(sql reference "SELECT tablename FROM pg_tables WHERE schemaname = 'public'
    AND tablename NOT IN ('mesh_generation', 'region_fences', 'region_journals', 'audit_log',
      'accounts', 'logins', 'token_keys', 'api_keys', 'deletions')")
  # shellcheck disable=SC2086
  compare $tables
  local compared=$rows
  k delete resourcequota hold
  wait $restore
  settle

  # The game servers' journals hold later changes, which must not come back.
  sleep 15
  compare players region_chunks
  planned checkout true
  result "$compared rows in $(wc -w <<< "$tables") tables equal the backup; its players are back: $(cat "$work/result")"
}

# Fails unless tables have the same rows as in the backup, and counts them in $rows: TABLE...
compare() {
  local table database
  for database in reference world; do
    for table; do echo "SELECT '$table', to_jsonb(t) - 'online_incarnation' FROM $table t;"; done |
      k exec -i postgres-0 -- psql -At -v ON_ERROR_STOP=1 "$database" | sort > "$work/$database.rows"
  done
  diff "$work/reference.rows" "$work/world.rows" | cut -c 1-300 || fail "The restored database differs from the backup."
  rows=$(wc -l < "$work/world.rows")
}

# DATABASE STATEMENT
sql() { k exec postgres-0 -- psql -At -c "$2" "$1"; }
