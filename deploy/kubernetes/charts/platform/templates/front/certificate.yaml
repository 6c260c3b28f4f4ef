{{- $issuer := .Values.certificates.publicIssuer }}
{{- if and (not $issuer) .Values.certificates.acmeSolver }}
{{- /* A ClusterIssuer, because cert-manager lends its own cloud identity to no namespaced Issuer. */}}
{{- $issuer = print .Values.namespace "-letsencrypt" }}
---
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata: { name: {{ $issuer }} }
spec:
  acme:
    server: https://acme-v02.api.letsencrypt.org/directory
    privateKeySecretRef: { name: {{ $issuer }} }
    solvers:
      - selector: { dnsNames: {{ include "platform.hosts" . }} }
        {{- tpl (toYaml .Values.certificates.acmeSolver) . | nindent 8 }}
{{- end }}
{{- with $issuer }}
{{ include "platform.object" (list $ "gateway" "cert-manager.io/v1/Certificate") }}
spec:
  secretName: gateway-tls
  dnsNames: {{ include "platform.hosts" $ }}
  issuerRef: { kind: ClusterIssuer, name: {{ . }} }
{{- end }}
