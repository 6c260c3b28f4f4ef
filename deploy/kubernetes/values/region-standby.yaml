# Apply after production.yaml, for a cluster that waits for deploy/takeover (docs/recovery.md).
# The third cluster uses its own names and no annotations.
platform:
  standby: true
  certificates: { issuer: planetary-survival }
  database:
    replicas: 3
    initialise: false
    locality: region=us-east-2
    clusterDomain: us-east-2.local
    join:
      - cockroachdb-0.cockroachdb-headless.planetary-survival.svc.us-east-1.local
      - cockroachdb-0.cockroachdb-headless.planetary-survival.svc.us-west-2.local
  networks: { database: [10.0.0.0/8] }
  front:
    edgeHost: &edge us-east-2.planetary-survival.example.com
    edgeAnnotations: { external-dns.alpha.kubernetes.io/hostname: *edge }
    ingressAnnotations:
      external-dns.alpha.kubernetes.io/set-identifier: us-east-2
      external-dns.alpha.kubernetes.io/aws-failover: SECONDARY
      external-dns.alpha.kubernetes.io/aws-evaluate-target-health: "true"
      alb.ingress.kubernetes.io/healthcheck-path: /ready
      alb.ingress.kubernetes.io/target-type: ip
      external-dns.alpha.kubernetes.io/ttl: "60"
