{{- $name := print .Values.namespace "-guard" }}{{ $needed := list "ca.crt" "tls.crt" "tls.key" "password" }}
{{- $secrets := include "platform.secrets" . | fromYaml }}{{ range $secrets }}{{ $needed = concat $needed .generated }}{{ end }}
{{- $names := concat (keys $secrets (include "platform.certificates" . | fromYaml)) (list "backup-store" "internal-authority") }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: {{ $name }} }
spec:
  matchConstraints:
    namespaceSelector:
      matchExpressions:
        - { key: kubernetes.io/metadata.name, operator: In, values: {{ list .Values.namespace .Values.monitoringNamespace | toJson }} }
    resourceRules:
      - { apiGroups: [""], apiVersions: [v1], resources: [secrets], resourceNames: {{ sortAlpha $names | toJson }}, operations: [UPDATE] }
      - { apiGroups: [""], apiVersions: [v1], resources: [configmaps], resourceNames: [mesh-settings], operations: [UPDATE] }
      - apiGroups: [apps, autoscaling, keda.sh]
        apiVersions: ["*"]
        resources: [statefulsets, horizontalpodautoscalers, scaledobjects]
        resourceNames: [cockroachdb, mesh-coordinator]
        operations: [UPDATE]
  {{- $rules := .Files.Get "files/guard.yaml" | fromYaml }}
  variables: {{- prepend $rules.variables (dict "name" "needed" "expression" (toJson $needed)) | toYaml | nindent 4 }}
  validations: {{- toYaml $rules.validations | nindent 4 }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: {{ $name }} }
spec: { policyName: {{ $name }}, validationActions: [Deny] }
