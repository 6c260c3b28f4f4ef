---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
  labels:
    app: redis
spec:
  serviceName: "redis"
  replicas: 1
  selector:
    matchLabels:
      app: redis
  template:
    metadata:
      labels:
        app: redis
    spec:
      containers:
        - name: redis
          image: redis:8.2
          imagePullPolicy: IfNotPresent
          args:
            - '--save'
            - '60'
            - '1'
            - '--appendonly'
            - 'yes'
          ports:
            - containerPort: 6379
          volumeMounts:
            - name: planetary-survival-redis
              mountPath: /data
  volumeClaimTemplates:
    - metadata:
        name: planetary-survival-redis
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 1Gi
