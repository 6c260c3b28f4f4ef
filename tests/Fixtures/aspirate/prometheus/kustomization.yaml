resources:
- deployment.yaml
- service.yaml

generatorOptions:
  disableNameSuffixHash: true


