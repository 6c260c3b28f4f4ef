# What the drill's installation needs from outside the chart: credentials for the bucket, and a PostgreSQL in place of CockroachDB.
apiVersion: v1
kind: Secret
metadata: { name: bucket }
stringData:
  AWS_ACCESS_KEY_ID: drill
  AWS_SECRET_ACCESS_KEY: drill-secret
  AWS_ENDPOINT_URL: http://10.250.0.1:9000
  AWS_REGION: us-east-1
  AWS_EC2_METADATA_DISABLED: "true"
---
apiVersion: v1
kind: Service
metadata: { name: postgres }
spec: { selector: { app: postgres }, ports: [{ port: 5432 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: postgres }
spec:
  selector: { matchLabels: { app: postgres } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { storageClassName: shared, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  template:
    metadata: { labels: { app: postgres } }
    spec:
      # It stands for a managed database, so it is not on the node that is drained.
      nodeSelector: { kubernetes.io/hostname: node-1 }
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: postgres
          image: 10.250.0.1:5000/base:latest
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          resources: { requests: { cpu: 100m } }
          env:
            - { name: PGDATA, value: /data/postgres }
            - { name: PGHOST, value: /tmp }
            - { name: PASSWORD, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-password } } }
          command:
            - sh
            - -ec
            - |
              if [ ! -d "$PGDATA" ]; then
                initdb --encoding=UTF8
                echo "host all mesh all scram-sha-256" >> "$PGDATA/pg_hba.conf"
                printf '%s\n' "CREATE USER mesh CREATEDB PASSWORD '$PASSWORD'" "CREATE DATABASE world OWNER mesh" | postgres --single postgres
              fi
              exec postgres -k /tmp -c listen_addresses='*' -c max_connections=300
          readinessProbe: { exec: { command: [pg_isready, -d, world] }, periodSeconds: 5, timeoutSeconds: 5 }
          volumeMounts: [{ name: data, mountPath: /data }]
