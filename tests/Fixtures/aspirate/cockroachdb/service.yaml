---
apiVersion: v1
kind: Service
metadata:
  name: cockroachdb
spec:
  type: ClusterIP
  selector:
    app: cockroachdb
  ports:
  - name: tcp
    port: 26257
    targetPort: 26257
  - name: http
    port: 8080
    targetPort: 8080
