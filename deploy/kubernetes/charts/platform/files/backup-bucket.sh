#!/bin/sh
# Creates the bucket, which CockroachDB lists before it writes, and has each write flushed to the disk. It is idempotent.
# The shell goes on after an error, so both results are read back.
set -eu
run() { printf '%s\n' "$@" | weed shell -master=127.0.0.1:9333.9334 -filer=127.0.0.1:8888.8889; }
run 'fs.configure -locationPrefix=/buckets/ -fsync -apply' 'fs.mkdir /buckets/backups'
state=$(run fs.configure s3.bucket.list)
echo "$state" | grep -E '"fsync": +true'
echo "$state" | grep -E 'backups[[:space:]]+size'
