---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mesh-coordinator-2
  labels:
    app: mesh-coordinator-2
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
        image: registry.example.org/mesh-coordinator-2:1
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
            name: mesh-coordinator-2-env
      terminationGracePeriodSeconds: 180