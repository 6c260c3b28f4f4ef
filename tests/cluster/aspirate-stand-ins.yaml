  # The drill appends these patches to the overlay, in place of the official images.
  - target: { kind: StatefulSet, name: redis }
    patch: |
      - { op: replace, path: /spec/template/spec/containers/0/image, value: "10.250.0.1:5000/base:latest" }
      - { op: add, path: /spec/template/spec/containers/0/command, value: [redis-server, --protected-mode, "no"] }
  - patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: cockroachdb }
      spec:
        template:
          spec:
            volumes: [{ name: programs, hostPath: { path: /programs } }]
            containers:
              - name: cockroachdb
                image: 10.250.0.1:5000/base:latest
                env:
                  - { name: PATH, value: "/programs/bin:/usr/bin:/bin" }
                  - { name: COCKROACH_SKIP_ENABLING_DIAGNOSTIC_REPORTING, value: "true" }
                  - { name: COCKROACH_SKIP_UPDATE_CHECK, value: "true" }
                volumeMounts: [{ name: programs, mountPath: /programs }]
  - target: { kind: Deployment, name: (prometheus|alertmanager|grafana) }
    patch: |
      - { op: replace, path: /spec/replicas, value: 0 }
