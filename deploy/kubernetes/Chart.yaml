apiVersion: "v2"
name: "planetary-survival"
version: "3.0.0"
kubeVersion: ">= 1.18.0-0"
description: "The Planetary Survival game server mesh"
type: "application"
keywords:
  - "aspire"
  - "kubernetes"
appVersion: "3.0.0"
deprecated: false
dependencies: [{ name: platform, version: "*" }]
