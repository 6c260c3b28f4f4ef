---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cockroachdb
  labels:
    app: cockroachdb
spec:
  serviceName: "cockroachdb"
  replicas: 1
  selector:
    matchLabels:
      app: cockroachdb
  template:
    metadata:
      labels:
        app: cockroachdb
    spec:
      containers:
        - name: cockroachdb
          image: cockroachdb/cockroach:v25.4.14
          imagePullPolicy: IfNotPresent
          args:
            - 'start-single-node'
            - '--insecure'
            - '--store=/cockroach/cockroach-data'
          ports:
            - containerPort: 26257
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: cockroachdb-env
          volumeMounts:
            - name: planetary-survival-cockroachdb
              mountPath: /cockroach/cockroach-data
  volumeClaimTemplates:
    - metadata:
        name: planetary-survival-cockroachdb
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 1Gi
