---
apiVersion: v1
kind: Service
metadata:
  name: mesh-coordinator-0
spec:
  type: ClusterIP
  selector:
    app: mesh-coordinator-0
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
