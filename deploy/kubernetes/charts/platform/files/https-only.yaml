# The annotations with which ingress controllers redirect or refuse plain HTTP. templates/front/doors.yaml adds Traefik's.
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
