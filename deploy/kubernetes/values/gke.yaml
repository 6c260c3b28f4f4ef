# Production on GKE Standard. Set the YOUR-… values in a file applied after this one. docs/deploy.md lists the add-ons and IAM permissions.
platform:
  domain: YOUR-DOMAIN
  registry: YOUR-REGISTRY
  tag: YOUR-TAG
  backups:
    places: ["gs://YOUR-BUCKET/planet", "gs://YOUR-BUCKET-IN-ANOTHER-REGION/planet"]
  accounts:
    cockroachdb: { iam.gke.io/gcp-service-account: YOUR-SERVICE-ACCOUNT }
  secrets:
    provider: gcpsm
    stores: { gcpsm: { projectID: YOUR-PROJECT } }

  certificates:
    provider: cert-manager
    acmeSolver: { dns01: { cloudDNS: { project: "{{ .Values.secrets.stores.gcpsm.projectID }}" } } }
  front:
    ingress: false
    ingressNamespace: ""
    # Passthrough load balancers with backend services. They drop a node after two failed checks, 3 s apart.
    edgeAnnotations: &passthrough { cloud.google.com/l4-rbs: enabled }
    httpsAnnotations: *passthrough
  storage: { class: premium-rwo, provisioner: "" }
  # NodeLocal DNSCache answers on the address of the kube-dns Service, which differs between clusters.
  networks: { dns: [0.0.0.0/0] }
  scaling: { provider: keda }
  coordinators: 5
  database: { replicas: 5 }
  sizes:
    cockroachdb: { storage: 200Gi }
