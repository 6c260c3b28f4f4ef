# The rules of the admission policy. A rollback, kubectl and Argo CD run none of the chart's checks, so the API server refuses what would
# lose a key or a quorum. Helm would replace keys in a rollback to 1.2. External Secrets may not at its first write; after that one, the
# store decides. templates/cluster/guard.yaml selects the objects, and lists the keys that the mesh needs in the variable "needed".
variables:
  - { name: isSecret, expression: "request.kind.kind == 'Secret'" }
  - { name: before, expression: "dyn(oldObject).?data.orValue({})" }
  - { name: after, expression: "dyn(object).?data.orValue({})" }
  - { name: filled, expression: "variables.before.filter(key, variables.before[key] != null && variables.before[key] != '')" }
  - name: lost
    expression: "variables.filled.filter(key, !(key in variables.after) || variables.after[key] == null || variables.after[key] == '')"
  - { name: changed, expression: "variables.filled.filter(key, key in variables.after && variables.after[key] != variables.before[key])" }
  - { name: was, expression: "dyn(oldObject).?spec.orValue({})" }
  - { name: is, expression: "dyn(object).?spec.orValue({})" }
  - { name: status, expression: "dyn(oldObject).?status.orValue({})" }
  - { name: ready, expression: "variables.status.?readyReplicas.orValue(0)" }
  - { name: down, expression: "variables.was.?replicas.orValue(0) - variables.ready" }
  - name: mended
    expression: "object.metadata.?annotations[?'planetary-survival/mend'].orValue('').split(',').filter(p, p.startsWith(request.name))"
validations:
  - expression: >-
      !variables.isSecret || !request.?options.?fieldManager.orValue('').contains('helm') || size(variables.changed + variables.lost) == 0
    message: Helm may not replace keys, so this secret is kept. Helm still applies the other objects, and the next upgrade works as usual.
  - expression: "!variables.isSecret || !variables.lost.exists(key, key in variables.needed)"
    messageExpression: "'The mesh needs its keys, so they may not be emptied or removed: ' + variables.lost.join(', ')"
  - expression: >-
      oldObject.metadata.?annotations[?'reconcile.external-secrets.io/data-hash'].hasValue()
      || !object.metadata.?annotations[?'reconcile.external-secrets.io/data-hash'].hasValue() || size(variables.changed) == 0
    messageExpression: "'The secret store has other keys than the mesh uses. Copy these into the store: ' + variables.changed.join(', ')"
  - expression: "request.name != 'cockroachdb' || variables.is.?replicas.orValue(0) >= variables.was.?replicas.orValue(0)"
    message: An update may not remove database nodes, so they are kept as they are. Set platform.database.replicas to their number.
  - expression: >-
      !variables.lost.exists(key, key.startsWith('Raft__Members__'))
      && ['maxReplicas', 'maxReplicaCount'].all(max, variables.is[?max].orValue(0) >= variables.was[?max].orValue(0))
    message: An update may not remove coordinators, since any may be a Raft voter. Set platform.coordinators to their number.
  # Kubernetes replaces the last pod first, although another is down. An update that is stuck at that pod may be changed.
  - expression: >-
      variables.ready == 0 || variables.down <= size(variables.mended) || variables.is.template == variables.was.template
      || variables.down == 1 && variables.status.?updatedReplicas.orValue(0) == 1
      && variables.status.currentRevision != variables.status.updateRevision
    messageExpression: >-
      'A pod of ' + request.name + ' is not ready, and this update would stop another. '
      + 'Wait for it, or name it in platform.mend if the update mends it.'
