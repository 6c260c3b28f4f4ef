---
apiVersion: v1
kind: Service
metadata:
  name: game-server
spec:
  type: ClusterIP
  selector:
    app: game-server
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
