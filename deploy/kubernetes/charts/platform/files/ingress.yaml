# The Ingress API has no fields for these, so each controller has its own annotation. templates/front/doors.yaml adds Traefik's.

# Redirect or refuse plain HTTP.
httpsOnly:
  alb.ingress.kubernetes.io/listen-ports: '[{"HTTP": 80}, {"HTTPS": 443}]'
  alb.ingress.kubernetes.io/ssl-redirect: "443"
  appgw.ingress.kubernetes.io/ssl-redirect: "true"
  haproxy-ingress.github.io/ssl-redirect: "true"
  haproxy.org/ssl-redirect: "true"
  ingress.cilium.io/force-https: enabled
  # Contour.
  ingress.kubernetes.io/force-ssl-redirect: "true"
  # GKE.
  kubernetes.io/ingress.allow-http: "false"
  nginx.ingress.kubernetes.io/force-ssl-redirect: "true"

# Refuse TLS before 1.3.
tls13:
  alb.ingress.kubernetes.io/ssl-policy: ELBSecurityPolicy-TLS13-1-3-2021-06
  haproxy-ingress.github.io/ssl-options-host: ssl-min-ver TLSv1.3
  # ingress-nginx has no annotation for the version, so it gets no cipher that TLS 1.2 could use with a certificate.
  nginx.ingress.kubernetes.io/ssl-ciphers: PSK-AES256-GCM-SHA384
  projectcontour.io/tls-minimum-protocol-version: "1.3"
