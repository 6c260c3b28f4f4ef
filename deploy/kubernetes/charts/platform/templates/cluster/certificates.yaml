{{- /* CockroachDB knows its nodes and users by their common names. Servers read theirs when they start, so they last for years. */}}
{{- define "platform.certificates" }}
cockroachdb-tls:
  user: node
  names: [localhost, cockroachdb-public, "*.cockroachdb-headless", "*.cockroachdb-headless.{{ .Values.namespace }}.svc.{{ .Values.database.clusterDomain }}"]
redis-tls: { user: redis-master, names: [redis-master] }
mesh-tls: { user: mesh, names: [] }
root-tls: { user: root, names: [] }
{{- end }}
{{- if ne .Values.certificates.provider "helm" }}
{{- range $name, $one := include "platform.certificates" . | fromYaml }}
{{ include "platform.object" (list $ "ops" "cert-manager.io/v1/Certificate" $name) }}
spec:
  secretName: {{ $name }}
  commonName: {{ $one.user }}
  dnsNames: {{ toJson $one.names }}
  usages: [digital signature, key encipherment, client auth{{ if $one.names }}, server auth{{ end }}]
  duration: 26280h
  issuerRef: {{ with $.Values.certificates.issuer }}{ kind: ClusterIssuer, name: {{ . }} }{{ else }}{ kind: Issuer, name: authority }{{ end }}
{{- end }}
{{- if not .Values.certificates.issuer }}
{{ include "platform.object" (list $ "ops" "cert-manager.io/v1/Issuer" "self") }}
spec: { selfSigned: {} }
{{ include "platform.object" (list $ "ops" "cert-manager.io/v1/Certificate" "authority") }}
spec:
  secretName: authority-tls
  commonName: Planetary Survival
  isCA: true
  duration: 175200h
  privateKey: { rotationPolicy: Never }
  issuerRef: { kind: Issuer, name: self }
{{ include "platform.object" (list $ "ops" "cert-manager.io/v1/Issuer" "authority") }}
spec: { ca: { secretName: authority-tls } }
{{- end }}
{{- end }}
