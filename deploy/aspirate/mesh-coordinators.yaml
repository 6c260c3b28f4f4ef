---
# A voter keeps its log, and is gone before another takes it. It is found before it is ready.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mesh-coordinator-0
spec:
  strategy:
    type: Recreate
  template:
    spec:
      securityContext:
        fsGroup: 1000
      containers:
        - name: mesh-coordinator-0
          env:
            - name: Gossip__Address
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: mesh-coordinator-0-data
---
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-0
spec:
  publishNotReadyAddresses: true
---
# A voter keeps its log, and is gone before another takes it. It is found before it is ready.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mesh-coordinator-1
spec:
  strategy:
    type: Recreate
  template:
    spec:
      securityContext:
        fsGroup: 1000
      containers:
        - name: mesh-coordinator-1
          env:
            - name: Gossip__Address
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: mesh-coordinator-1-data
---
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-1
spec:
  publishNotReadyAddresses: true
---
# A voter keeps its log, and is gone before another takes it. It is found before it is ready.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mesh-coordinator-2
spec:
  strategy:
    type: Recreate
  template:
    spec:
      securityContext:
        fsGroup: 1000
      containers:
        - name: mesh-coordinator-2
          env:
            - name: Gossip__Address
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: mesh-coordinator-2-data
---
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-2
spec:
  publishNotReadyAddresses: true
