#!/bin/sh
# Without a password, SeaweedFS would let everybody in. Its files are small, so that they fit any disk and free it soon after a deletion.
: "${AWS_SECRET_ACCESS_KEY:?The secret backup-store has no password.}"
exec weed -logtostderr server -dir=/data -ip=127.0.0.1 -ip.bind=127.0.0.1 \
  -master.port=9333 -master.port.grpc=9334 -master.telemetry=false -master.raftHashicorp -master.volumeSizeLimitMB=256 \
  -volume.port=9340 -volume.port.grpc=9341 -volume.max=0 -volume.preStopSeconds=0 -filer.port=8888 -filer.port.grpc=8889 \
  -s3 -s3.ip.bind="${POD_IP:?}" -s3.port=8333 -s3.port.grpc=8334 -s3.port.iceberg=0 -s3.iam=false
