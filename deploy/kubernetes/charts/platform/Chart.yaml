apiVersion: v2
name: platform
version: 3.0.0
kubeVersion: ">= 1.32.0-0"
description: The infrastructure for the Planetary Survival services. Not generated, except its version, files/settings.txt and files/monitoring.
