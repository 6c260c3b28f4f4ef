# Apply after production.yaml, for the cloud region that runs the mesh. Two standby clusters use region-standby.yaml. The pods of all three clusters must
# reach each other and resolve each other's domains. All three need the same secrets and an issuer with the same certificate authority.
platform:
  certificates: { issuer: planetary-survival }
  database:
    replicas: 3
    locality: region=us-east-1
    clusterDomain: us-east-1.local
    join:
      - cockroachdb-0.cockroachdb-headless.planetary-survival.svc.us-east-2.local
      - cockroachdb-0.cockroachdb-headless.planetary-survival.svc.us-west-2.local
  networks: { database: [10.0.0.0/8] }
  # For external-dns with Route 53 and an ALB. DNS must lead to the cluster whose /ready answers 200, also after the lost one has returned.
  # Tickets name the UDP relays of the cluster that issued them, so only HTTP has to fail over.
  front:
    edgeHost: &edge us-east-1.planetary-survival.example.com
    edgeAnnotations: { external-dns.alpha.kubernetes.io/hostname: *edge }
    ingressAnnotations:
      external-dns.alpha.kubernetes.io/set-identifier: us-east-1
      external-dns.alpha.kubernetes.io/aws-failover: PRIMARY
      external-dns.alpha.kubernetes.io/aws-evaluate-target-health: "true"
      alb.ingress.kubernetes.io/healthcheck-path: /ready
      alb.ingress.kubernetes.io/target-type: ip
      external-dns.alpha.kubernetes.io/ttl: "60"
