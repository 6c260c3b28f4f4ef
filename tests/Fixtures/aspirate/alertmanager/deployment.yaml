---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: alertmanager
  labels:
    app: alertmanager
spec:
  minReadySeconds: 60
  replicas: 1
  selector:
    matchLabels:
      app: alertmanager
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app: alertmanager
    spec:
      containers:
      - name: alertmanager
        image: prom/alertmanager:v0.34.1
        imagePullPolicy: IfNotPresent
        ports:
        - name: http
          containerPort: 9093
      terminationGracePeriodSeconds: 180