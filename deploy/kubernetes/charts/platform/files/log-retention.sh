#!/bin/sh
# Has Elasticsearch delete Fluent Bit's daily indices, those that exist too, after LOG_DAYS. It is idempotent.
set -eu
put() { curl --fail --silent --show-error -X PUT -H 'Content-Type: application/json' "http://127.0.0.1:9200/$1" -d "$2"; }
settings='{"index.lifecycle.name": "planetary-survival"}'
put _ilm/policy/planetary-survival '{"policy": {"phases": {"delete": {"min_age": "'"$LOG_DAYS"'d", "actions": {"delete": {}}}}}}'
put _index_template/planetary-survival '{"index_patterns": ["planetary-survival-*"], "template": {"settings": '"$settings"'}}'
put 'planetary-survival-*/_settings?allow_no_indices=true' "$settings"
