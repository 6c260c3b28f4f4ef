# Needs cert-manager, External Secrets and KEDA. Set your own domain, images, secret store and buckets in a file applied after this one.
platform:
  secrets: { provider: vault }
  certificates: { provider: cert-manager, publicIssuer: letsencrypt }
  scaling: { provider: keda }
  coordinators: 5
  database: { replicas: 5 }
  sizes:
    cockroachdb: { storage: 200Gi }
  backups:
    places: ["s3://YOUR-BUCKET/planet", "s3://YOUR-BUCKET-IN-ANOTHER-REGION/planet"]
