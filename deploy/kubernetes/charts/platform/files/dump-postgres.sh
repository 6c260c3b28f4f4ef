# shellcheck shell=bash
# The refusal of an upgrade from 2.0 prints this script between single quotes. It writes a backup that "ops restore" reads.
# A server before version 17 would refuse the setting that sed removes.
set -euo pipefail
world=$(printenv ConnectionStrings__world)
field() { sed -nE "s/^(.*;)? *($1) *= *([^;]*).*/\3/Ip" <<< "$world"; }
if [[ $world == *\;* && $world != *://* ]]; then
  hosts=$(field "host|server") port=$(field port) mode=$(field "ssl ?mode" | sed -E "s/.*/\L&/; s/verify-?/verify-/")
  PGUSER=$(field "user ?name|user ?id") PGPASSWORD=$(field password) PGSSLROOTCERT=$(field "root ?certificate")
  export PGUSER PGPASSWORD PGSSLROOTCERT PGPORT=${port:-5432} PGSSLMODE=${mode:-prefer}
  world=postgresql://$hosts/$(field database)
fi
dump() { pg_dump --no-owner --no-privileges "$world" | sed "/^SET transaction_timeout = 0;$/d"; }
{ echo "\set ON_ERROR_STOP on"; echo "BEGIN;"; dump; echo "COMMIT;"; } |
  gpg --batch --no-options --no-keyring --no-autostart --no-random-seed-file --rfc4880 --symmetric --cipher-algo AES256 \
    --s2k-count 65536 --pinentry-mode loopback --passphrase "$(< /key/backup-key)"
