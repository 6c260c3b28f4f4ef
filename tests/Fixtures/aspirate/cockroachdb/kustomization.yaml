resources:
- statefulset.yaml
- service.yaml

generatorOptions:
  disableNameSuffixHash: true

configMapGenerator:
- name: cockroachdb-env
  literals:
    - COCKROACH_DATABASE=world

