{{- /*
A rollback runs none of the chart's checks, so the API server refuses what would replace a key or remove database nodes. That is Helm's write in a
rollback to a revision that has stored keys, or with --force, and the first write of External Secrets. After that one, the store decides.
*/}}
{{- if .Values.found.cluster }}
{{- $name := print .Values.namespace "-guard" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: {{ $name }} }
spec:
  matchConstraints:
    namespaceSelector:
      matchExpressions: [{ key: kubernetes.io/metadata.name, operator: In, values: {{ list .Values.namespace .Values.monitoringNamespace | toJson }} }]
    resourceRules:
      - { apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: [UPDATE] }
      - { apiGroups: [apps], apiVersions: [v1], resources: [statefulsets], resourceNames: [cockroachdb], operations: [UPDATE] }
  matchConditions:
    - { name: ours, expression: "request.name == 'mesh-secrets' || oldObject.metadata.?labels[?'planetary-survival/role'].hasValue()" }
  variables:
    - { name: byHelm, expression: "request.?options.?fieldManager.orValue('').contains('helm')" }
    - { name: before, expression: "dyn(oldObject).?data.orValue({})" }
    - { name: after, expression: "dyn(object).?data.orValue({})" }
    - { name: changed, expression: "variables.before.filter(key, key in variables.after && variables.after[key] != variables.before[key])" }
    - { name: removed, expression: "variables.before.filter(key, !(key in variables.after))" }
  validations:
    - expression: "!variables.byHelm || size(variables.changed + variables.removed) == 0"
      message: >-
        Helm may not replace keys, so this secret is kept as it is. Helm still applies the other objects, and the next upgrade works as usual.
    - expression: "!variables.byHelm || dyn(object).?spec.?replicas.orValue(0) >= dyn(oldObject).?spec.?replicas.orValue(0)"
      message: >-
        Helm may not remove database nodes, so they are kept as they are. Set platform.database.replicas to their number in the next upgrade.
    - expression: >-
        oldObject.metadata.?annotations[?'reconcile.external-secrets.io/data-hash'].hasValue()
        || !object.metadata.?annotations[?'reconcile.external-secrets.io/data-hash'].hasValue() || size(variables.changed) == 0
      messageExpression: "'The secret store has other keys than the mesh uses. Copy these into the store: ' + variables.changed.join(', ')"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: {{ $name }} }
spec: { policyName: {{ $name }}, validationActions: [Deny] }
{{- end }}
