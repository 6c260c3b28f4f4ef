# Three of them, each known by the name and the address of its pod.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: game-server
spec:
  replicas: 3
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
          volumeMounts:
            - name: data
              mountPath: /data
      # For the journal: the image's user cannot create /data.
      volumes:
        - name: data
          emptyDir: {}
