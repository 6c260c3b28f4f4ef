---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: game-server
  labels:
    app: game-server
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
        image: registry.example.org/game-server:1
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
        envFrom:
        - configMapRef:
            name: game-server-env
      terminationGracePeriodSeconds: 180