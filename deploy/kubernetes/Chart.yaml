apiVersion: "v2"
name: "planetary-survival"
version: "1.3.0"
kubeVersion: ">= 1.18.0-0"
description: "The Planetary Survival game server mesh"
type: "application"
keywords:
  - "aspire"
  - "kubernetes"
appVersion: "1.3.0"
deprecated: false
dependencies: [{ name: platform, version: "*" }]
