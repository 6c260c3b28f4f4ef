# The image creates COCKROACH_DATABASE only in an empty folder, and a cloud's disk has lost+found. So the startup probe creates it.
# A subPath would hide the data of an existing installation.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cockroachdb
spec:
  template:
    spec:
      containers:
        - name: cockroachdb
          envFrom: null
          startupProbe:
            exec: { command: [/cockroach/cockroach, sql, --insecure, --execute=CREATE DATABASE IF NOT EXISTS world] }
            periodSeconds: 5
            timeoutSeconds: 30
            failureThreshold: 120
