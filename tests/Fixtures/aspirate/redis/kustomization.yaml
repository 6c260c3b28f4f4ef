resources:
- statefulset.yaml
- service.yaml

generatorOptions:
  disableNameSuffixHash: true


