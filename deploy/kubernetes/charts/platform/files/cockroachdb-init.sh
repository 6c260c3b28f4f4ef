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
