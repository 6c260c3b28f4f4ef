{{- /* CockroachDB knows its nodes and users by their common names. Servers read theirs when they start, so they last for years. */}}
{{- define "platform.certificates" }}
cockroachdb-tls:
  user: node
  names: [localhost, cockroachdb-public, "*.cockroachdb-headless", "*.cockroachdb-headless.{{ .Values.namespace }}.svc.{{ .Values.database.clusterDomain }}"]
redis-tls: { user: redis-master, names: [redis-master] }
mesh-tls: { user: mesh, names: [] }
root-tls: { user: root, names: [] }
{{- end }}
{{- $certificates := include "platform.certificates" . | fromYaml }}
{{- $isOfHelm := eq .Values.certificates.provider "helm" }}

{{- /* The authority's key is kept nowhere, so the certificates can only be made together. */}}
{{- $present := list }}{{ $authority := "" }}
{{- range $name, $_ := $certificates }}{{ if lookup "v1" "Secret" $.Values.namespace $name }}{{ $present = append $present $name }}{{ end }}{{ end }}
{{- if and $isOfHelm .Values.found.cluster (lt (len $present) (len $certificates)) }}
{{- with $present }}
{{- fail (printf "Nothing was changed. An internal certificate is missing. If the others below are the chart's, delete them, repeat this command, and restart all pods:\n  kubectl -n %s delete secret %s" $.Values.namespace (join " " .)) }}
{{- end }}
{{- $authority = genCA "Planetary Survival" 3650 }}
{{- end }}
{{- range $name, $one := $certificates }}
{{- $data := and $isOfHelm (dict "ca.crt" "" "tls.crt" "" "tls.key" "") }}
{{- with $authority }}
{{- $made := genSignedCert $one.user nil $one.names 3650 . }}
{{- $data = dict "ca.crt" (b64enc .Cert) "tls.crt" (b64enc $made.Cert) "tls.key" (b64enc $made.Key) }}
{{- end }}
{{- include "platform.keptSecret" (list $ "ops" $name $data) }}
{{- end }}

{{- if not $isOfHelm }}
{{- range $name, $one := $certificates }}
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
