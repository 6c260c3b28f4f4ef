---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    planetary-survival/mend: "{{ join `,` .Values.platform.mend }}"
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "mesh-coordinator"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
    planetary-survival/release: "3"
  name: "mesh-coordinator"
  namespace: "{{ index .Values.platform `namespace` }}"
spec:
  minReadySeconds: 10
  podManagementPolicy: "Parallel"
  selector:
    matchLabels:
      app.kubernetes.io/name: "{{ .Chart.Name }}"
      app.kubernetes.io/component: "mesh-coordinator"
      app.kubernetes.io/instance: "{{ .Release.Name }}"
      planetary-survival/release: "3"
  serviceName: "mesh-coordinator-headless"
  template:
    metadata:
      annotations:
        planetary-survival/settings: "{{ list .Values.config.mesh_coordinator .Values.platform.settings .Values.platform.coordinators | toJson | sha256sum }}"
      labels:
        app.kubernetes.io/name: "{{ .Chart.Name }}"
        app.kubernetes.io/component: "mesh-coordinator"
        app.kubernetes.io/instance: "{{ .Release.Name }}"
        planetary-survival/role: "mesh-coordinator"
        planetary-survival/release: "3"
    spec:
      containers:
        - env:
            - name: "Mesh__Name"
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.name"
            - name: "OTEL_EXPORTER_OTLP_ENDPOINT"
              value: "{{ index .Values.platform `monitoring` `otlp` }}"
            - name: "Raft__Self"
              value: "$(Mesh__Name)-service:7946"
            - name: "Gossip__Address"
              valueFrom:
                fieldRef:
                  fieldPath: "status.podIP"
            - name: "Cluster__Namespace"
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.namespace"
            - name: "Cluster__ServersMin"
              value: "{{ index .Values.platform `scaling` `game-server` `min` }}"
            - name: "SSL_CERT_FILE"
              value: "/trust/ca.crt"
            - name: "Secrets__Folder"
              value: "/secrets"
            - name: "DOTNET_USE_POLLING_FILE_WATCHER"
              value: "true"
            - name: "DATABASE_PASSWORD"
              valueFrom:
                secretKeyRef:
                  key: "database-password"
                  name: "mesh-secrets"
            - name: "ConnectionStrings__world"
              value: "{{ index .Values.platform `database` `connection` }};Password=$(DATABASE_PASSWORD)"
          envFrom:
            - configMapRef:
                name: "mesh-coordinator-config"
            - configMapRef:
                name: "mesh-settings"
          image: "{{ include `platform.image` (list .Values.platform `mesh-coordinator` .Values.parameters.mesh_coordinator.mesh_coordinator_image) }}"
          imagePullPolicy: "IfNotPresent"
          livenessProbe:
            failureThreshold: 3
            httpGet:
              path: "/health"
              port: 8080
              scheme: "HTTP"
            initialDelaySeconds: 10
            periodSeconds: 30
            successThreshold: 1
            timeoutSeconds: 5
          name: "mesh-coordinator"
          ports:
            - containerPort: 8080
              name: "http"
              protocol: "TCP"
            - containerPort: 9090
              name: "grpc"
              protocol: "TCP"
            - containerPort: 7946
              name: "raft"
              protocol: "TCP"
            - containerPort: 7946
              name: "gossip"
              protocol: "UDP"
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: "/ready-or-standby"
              port: 8080
              scheme: "HTTP"
            initialDelaySeconds: 5
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 5
          resources:
            limits:
              cpu: "{{ index .Values.platform `sizes` `mesh-coordinator` `cpuMax` }}"
              memory: "{{ index .Values.platform `sizes` `mesh-coordinator` `memoryMax` }}"
            requests:
              cpu: "{{ index .Values.platform `sizes` `mesh-coordinator` `cpu` }}"
              memory: "{{ index .Values.platform `sizes` `mesh-coordinator` `memory` }}"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - "ALL"
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: "/tmp"
              name: "tmp"
            - mountPath: "/data"
              name: "data"
            - mountPath: "/trust"
              name: "mesh-tls"
              readOnly: true
            - mountPath: "/secrets"
              name: "mesh-secrets"
              readOnly: true
      priorityClassName: "{{ index .Values.platform `namespace` }}-core"
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "mesh-coordinator"
      tolerations:
        - effect: "NoExecute"
          key: "node.kubernetes.io/not-ready"
          operator: "Exists"
          tolerationSeconds: 30
        - effect: "NoExecute"
          key: "node.kubernetes.io/unreachable"
          operator: "Exists"
          tolerationSeconds: 30
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              planetary-survival/role: "mesh-coordinator"
          maxSkew: 1
          topologyKey: "topology.kubernetes.io/zone"
          whenUnsatisfiable: "ScheduleAnyway"
        - labelSelector:
            matchLabels:
              planetary-survival/role: "mesh-coordinator"
          maxSkew: 1
          topologyKey: "kubernetes.io/hostname"
          whenUnsatisfiable: "ScheduleAnyway"
      volumes:
        - emptyDir:
            sizeLimit: "256Mi"
          name: "tmp"
        - name: "mesh-tls"
          secret:
            secretName: "mesh-tls"
        - name: "mesh-secrets"
          projected:
            sources:
              - secret:
                  items:
                    - key: "mesh-secret"
                      path: "Mesh__Secret"
                  name: "mesh-secrets"
  volumeClaimTemplates:
    - apiVersion: "v1"
      kind: "PersistentVolumeClaim"
      metadata:
        annotations:
          argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        name: "data"
      spec:
        accessModes:
          - "ReadWriteOnce"
        resources:
          requests:
            storage: "{{ index .Values.platform `sizes` `mesh-coordinator` `storage` }}"
        storageClassName: "{{ index .Values.platform `storage` `class` }}"
