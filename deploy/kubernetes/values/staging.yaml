# Like production, with fewer pods. Needs cert-manager, External Secrets and KEDA.
platform:
  domain: staging.planetary-survival.example.com
  secrets: { provider: vault, key: planetary-survival-staging }
  certificates: { provider: cert-manager, publicIssuer: letsencrypt }
  scaling:
    provider: keda
    game-server: { max: 10 }
  backups:
    places: ["s3://YOUR-BUCKET/staging"]
