# A gateway that is replaced keeps relaying until its players have moved to another.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway
spec:
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  template:
    spec:
      containers:
        - name: gateway
          lifecycle: { preStop: { sleep: { seconds: 20 } } }
          env:
            - { name: Edge__LingerMax, value: "00:02:00" }
            - { name: Tickets__Secret, valueFrom: { secretKeyRef: { name: mesh-secrets, key: ticket-secret } } }
            - { name: Accounts__Keys, valueFrom: { secretKeyRef: { name: mesh-secrets, key: account-keys } } }
