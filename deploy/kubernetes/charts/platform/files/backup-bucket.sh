#!/bin/sh
# Creates the bucket, which CockroachDB lists before it writes, and has each write flushed to the disk. It is idempotent.
printf '%s\n' 'fs.configure -locationPrefix=/buckets/ -fsync -apply' 'fs.mkdir /buckets/backups' 's3.bucket.list' |
  weed shell -master=127.0.0.1:9333 -filer=127.0.0.1:8888 | grep -E 'backups[[:space:]]+size'
