# Adds to the output of aspirate what the manifest cannot say. The script "apply" beside it applies this; see docs/deploy.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../PlanetarySurvival.AppHost/aspirate-output
  - claims.yaml
  - gateway-edge.yaml
patches:
  # UDP where UDP is spoken: of a game server 0 is the game and 2 the gossip, of a coordinator 3 the gossip.
  - target:
      kind: Deployment
      name: game-server
    patch: |
      - { op: test, path: /spec/template/spec/containers/0/ports/0/name, value: game }
      - { op: add, path: /spec/template/spec/containers/0/ports/0/protocol, value: UDP }
      - { op: test, path: /spec/template/spec/containers/0/ports/2/name, value: gossip }
      - { op: add, path: /spec/template/spec/containers/0/ports/2/protocol, value: UDP }
  - target:
      kind: Service
      name: game-server
    patch: |
      - { op: test, path: /spec/ports/0/name, value: game }
      - { op: add, path: /spec/ports/0/protocol, value: UDP }
      - { op: test, path: /spec/ports/2/name, value: gossip }
      - { op: add, path: /spec/ports/2/protocol, value: UDP }
  - target:
      kind: Deployment
      name: mesh-coordinator-.*
    patch: |
      - { op: test, path: /spec/template/spec/containers/0/ports/3/name, value: gossip }
      - { op: add, path: /spec/template/spec/containers/0/ports/3/protocol, value: UDP }
  - target:
      kind: Service
      name: mesh-coordinator-.*
    patch: |
      - { op: test, path: /spec/ports/3/name, value: gossip }
      - { op: add, path: /spec/ports/3/protocol, value: UDP }
  # Each "generate" draws new secrets, and puts them into ConfigMaps. The pods take theirs from the Secret that "apply" creates once.
  - target:
      kind: ConfigMap
      name: .*-env
    patch: |
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: any }
      data:
        { Mesh__Secret: null, Tickets__Secret: null, Accounts__Keys: null, ConnectionStrings__world: null, ConnectionStrings__cache: null }
  - path: cockroachdb.yaml
  - path: gateway.yaml
  - path: game-server.yaml
  - path: mesh-coordinators.yaml
  - target:
      kind: Deployment
      name: (game-server|gateway|mesh-coordinator-.*)
    patch: |
      - { op: replace, path: /spec/minReadySeconds, value: 15 }
      # The script "apply" recognises a mesh of an earlier release by this label.
      - { op: add, path: /metadata/labels/planetary-survival~1release, value: "3" }
      - { op: add, path: /spec/selector/matchLabels/planetary-survival~1release, value: "3" }
      - { op: add, path: /spec/template/metadata/labels/planetary-survival~1release, value: "3" }
      - op: add
        path: /spec/template/spec/containers/0/readinessProbe
        value: { httpGet: { path: /ready, port: http }, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 4 }
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: Mesh__Secret, valueFrom: { secretKeyRef: { name: mesh-secrets, key: mesh-secret } } }
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: DATABASE_PASSWORD, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-password } } }
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: ConnectionStrings__world
          value: Host=cockroachdb;Port=26257;Database=world;Username=mesh;SSL Mode=Require;Password=$(DATABASE_PASSWORD)
  - target:
      kind: Deployment
      name: (game-server|gateway)
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: CACHE_PASSWORD, valueFrom: { secretKeyRef: { name: mesh-secrets, key: cache-password } } }
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: ConnectionStrings__cache, value: "redis:6379,password=$(CACHE_PASSWORD)" }
  - target:
      kind: StatefulSet
      name: cockroachdb
    patch: |
      - op: replace
        path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage
        value: 100Gi
  - target:
      kind: StatefulSet
      name: redis
    patch: |
      - op: replace
        path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage
        value: 20Gi
      - op: add
        path: /spec/template/spec/containers/0/env
        value: [{ name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: mesh-secrets, key: cache-password } } }]
      - { op: add, path: /spec/template/spec/containers/0/args/-, value: --requirepass }
      - { op: add, path: /spec/template/spec/containers/0/args/-, value: $(REDISCLI_AUTH) }
