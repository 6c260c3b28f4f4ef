---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mesh-coordinator-1
  labels:
    app: mesh-coordinator-1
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
        image: registry.example.org/mesh-coordinator-1:1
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
        envFrom:
        - configMapRef:
            name: mesh-coordinator-1-env
      terminationGracePeriodSeconds: 180