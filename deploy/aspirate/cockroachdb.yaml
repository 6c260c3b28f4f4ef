# CockroachDB checks passwords only with TLS, so each container makes certificates of its own, which no client verifies.
# The startup probe creates the database and the mesh's user. A subPath would hide the data of an existing installation.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cockroachdb
spec:
  template:
    spec:
      containers:
        - name: cockroachdb
          command:
            - sh
            - -ec
            - |
              cockroach cert create-ca
              cockroach cert create-node localhost 127.0.0.1 cockroachdb
              cockroach cert create-client root
              exec cockroach "$@"
            - sh
          args: [start-single-node, --certs-dir=/tmp/certs, --store=/cockroach/cockroach-data]
          envFrom: null
          env:
            - { name: COCKROACH_CERTS_DIR, value: /tmp/certs }
            - { name: COCKROACH_CA_KEY, value: /tmp/ca.key }
            - { name: PASSWORD, valueFrom: { secretKeyRef: { name: mesh-secrets, key: database-password } } }
          startupProbe:
            exec:
              command:
                - sh
                - -ec
                - |
                  cockroach sql <<END
                  CREATE USER IF NOT EXISTS mesh;
                  ALTER USER mesh WITH PASSWORD '$PASSWORD';
                  CREATE DATABASE IF NOT EXISTS world;
                  GRANT ALL ON DATABASE world TO mesh;
                  END
                  # Up to 1.3, root created the tables.
                  tables=$(cockroach sql --format=tsv --execute='SELECT table_name FROM [SHOW TABLES FROM world]')
                  echo "$tables" | sed '1d; s/.*/GRANT ALL ON TABLE world.public."&" TO mesh;/' | cockroach sql
            periodSeconds: 5
            timeoutSeconds: 30
            failureThreshold: 120
