# What aspirate 9.1 makes of the manifest, in little: no protocols, one replica, a gibibyte.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: game-server
spec:
  minReadySeconds: 60
  replicas: 1
  selector:
    matchLabels:
      app: game-server
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app: game-server
    spec:
      containers:
        - name: game-server
          image: game-server:latest
          imagePullPolicy: IfNotPresent
          ports:
            - name: game
              containerPort: 7777
            - name: query
              containerPort: 7778
            - name: gossip
              containerPort: 7946
            - name: http
              containerPort: 8080
            - name: telemetry
              containerPort: 8081
            - name: grpc
              containerPort: 9090
---
apiVersion: v1
kind: Service
metadata:
  name: game-server
spec:
  selector:
    app: game-server
  type: ClusterIP
  ports:
    - name: game
      port: 7777
      targetPort: 7777
    - name: query
      port: 7778
      targetPort: 7778
    - name: gossip
      port: 7946
      targetPort: 7946
    - name: http
      port: 8080
      targetPort: 8080
    - name: telemetry
      port: 8081
      targetPort: 8081
    - name: grpc
      port: 9090
      targetPort: 9090
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mesh-coordinator-0
spec:
  minReadySeconds: 60
  replicas: 1
  selector:
    matchLabels:
      app: mesh-coordinator-0
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app: mesh-coordinator-0
    spec:
      containers:
        - name: mesh-coordinator-0
          image: mesh-coordinator-0:latest
          imagePullPolicy: IfNotPresent
          ports:
            - name: http
              containerPort: 8080
            - name: grpc
              containerPort: 9090
            - name: raft
              containerPort: 7946
            - name: gossip
              containerPort: 7946
---
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-0
spec:
  selector:
    app: mesh-coordinator-0
  type: ClusterIP
  ports:
    - name: http
      port: 8080
      targetPort: 8080
    - name: grpc
      port: 9090
      targetPort: 9090
    - name: raft
      port: 7946
      targetPort: 7946
    - name: gossip
      port: 7946
      targetPort: 7946
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mesh-coordinator-1
spec:
  minReadySeconds: 60
  replicas: 1
  selector:
    matchLabels:
      app: mesh-coordinator-1
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app: mesh-coordinator-1
    spec:
      containers:
        - name: mesh-coordinator-1
          image: mesh-coordinator-1:latest
          imagePullPolicy: IfNotPresent
          ports:
            - name: http
              containerPort: 8080
            - name: grpc
              containerPort: 9090
            - name: raft
              containerPort: 7946
            - name: gossip
              containerPort: 7946
---
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-1
spec:
  selector:
    app: mesh-coordinator-1
  type: ClusterIP
  ports:
    - name: http
      port: 8080
      targetPort: 8080
    - name: grpc
      port: 9090
      targetPort: 9090
    - name: raft
      port: 7946
      targetPort: 7946
    - name: gossip
      port: 7946
      targetPort: 7946
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mesh-coordinator-2
spec:
  minReadySeconds: 60
  replicas: 1
  selector:
    matchLabels:
      app: mesh-coordinator-2
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app: mesh-coordinator-2
    spec:
      containers:
        - name: mesh-coordinator-2
          image: mesh-coordinator-2:latest
          imagePullPolicy: IfNotPresent
          ports:
            - name: http
              containerPort: 8080
            - name: grpc
              containerPort: 9090
            - name: raft
              containerPort: 7946
            - name: gossip
              containerPort: 7946
---
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-2
spec:
  selector:
    app: mesh-coordinator-2
  type: ClusterIP
  ports:
    - name: http
      port: 8080
      targetPort: 8080
    - name: grpc
      port: 9090
      targetPort: 9090
    - name: raft
      port: 7946
      targetPort: 7946
    - name: gossip
      port: 7946
      targetPort: 7946
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cockroachdb
spec:
  serviceName: cockroachdb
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
          image: cockroachdb
          ports:
            - name: tcp
              containerPort: 26257
          volumeMounts:
            - name: planetary-survival-cockroachdb
              mountPath: /cockroach/cockroach-data
  volumeClaimTemplates:
    - metadata:
        name: planetary-survival-cockroachdb
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  serviceName: redis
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
          image: redis
          ports:
            - name: tcp
              containerPort: 6379
          volumeMounts:
            - name: planetary-survival-redis
              mountPath: /data
  volumeClaimTemplates:
    - metadata:
        name: planetary-survival-redis
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: cockroachdb
spec:
  clusterIP: None
  selector:
    app: cockroachdb
  ports:
    - name: tcp
      port: 26257
      targetPort: 26257
---
apiVersion: v1
kind: Service
metadata:
  name: redis
spec:
  clusterIP: None
  selector:
    app: redis
  ports:
    - name: tcp
      port: 6379
      targetPort: 6379
