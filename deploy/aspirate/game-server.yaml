# Three of them, each known by the name and the address of its pod.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: game-server
spec:
  replicas: 3
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  template:
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - name: game-server
          env:
            - name: Mesh__Name
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: Mesh__AdvertisedHost
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: Gossip__Address
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - { name: Tickets__Secret, valueFrom: { secretKeyRef: { name: mesh-secrets, key: ticket-secret } } }
            # No disk outlives these pods, so they keep no journal and acknowledge through the database.
            - { name: Journal__Folder, value: "" }
