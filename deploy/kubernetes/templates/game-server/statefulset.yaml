---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  annotations:
    planetary-survival/mend: "{{ join `,` .Values.platform.mend }}"
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "game-server"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
    planetary-survival/release: "3"
  name: "game-server"
  namespace: "{{ index .Values.platform `namespace` }}"
spec:
  minReadySeconds: 10
  podManagementPolicy: "Parallel"
  selector:
    matchLabels:
      app.kubernetes.io/name: "{{ .Chart.Name }}"
      app.kubernetes.io/component: "game-server"
      app.kubernetes.io/instance: "{{ .Release.Name }}"
      planetary-survival/release: "3"
  serviceName: "game-server-headless"
  template:
    metadata:
      annotations:
        planetary-survival/settings: "{{ list .Values.config.game_server .Values.platform.settings .Values.platform.coordinators | toJson | sha256sum }}"
      labels:
        app.kubernetes.io/name: "{{ .Chart.Name }}"
        app.kubernetes.io/component: "game-server"
        app.kubernetes.io/instance: "{{ .Release.Name }}"
        planetary-survival/role: "game-server"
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
            - name: "Mesh__DrainingMax"
              value: "00:01:00"
            - name: "Mesh__IncarnationFile"
              value: "/dev/termination-log"
            - name: "Mesh__AdvertisedHost"
              valueFrom:
                fieldRef:
                  fieldPath: "status.podIP"
            - name: "Gossip__Address"
              valueFrom:
                fieldRef:
                  fieldPath: "status.podIP"
            - name: "Mesh__Zone"
              valueFrom:
                fieldRef:
                  fieldPath: "metadata.labels['topology.kubernetes.io/zone']"
            - name: "NODE"
              valueFrom:
                fieldRef:
                  fieldPath: "spec.nodeName"
            - name: "Mesh__ZoneFromNode"
              value: "{{ if include `platform.readsNodes` . }}$(NODE){{ end }}"
            - name: "SSL_CERT_FILE"
              value: "/trust/ca.crt"
            - name: "Secrets__Folder"
              value: "/secrets"
            - name: "DOTNET_USE_POLLING_FILE_WATCHER"
              value: "true"
            - name: "CACHE_PASSWORD"
              valueFrom:
                secretKeyRef:
                  key: "cache-password"
                  name: "mesh-secrets"
            - name: "ConnectionStrings__cache"
              value: "redis-master:6379,ssl=true,checkCertificateRevocation=false,password=$(CACHE_PASSWORD)"
            - name: "DATABASE_PASSWORD"
              valueFrom:
                secretKeyRef:
                  key: "database-password"
                  name: "mesh-secrets"
            - name: "ConnectionStrings__world"
              value: "{{ index .Values.platform `database` `connection` }};Password=$(DATABASE_PASSWORD)"
          envFrom:
            - configMapRef:
                name: "game-server-config"
            - configMapRef:
                name: "mesh-settings"
          image: "{{ include `platform.image` (list .Values.platform `game-server` .Values.parameters.game_server.game_server_image) }}"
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
          name: "game-server"
          ports:
            - containerPort: 7777
              name: "game"
              protocol: "UDP"
            - containerPort: 7780
              name: "litenetlib"
              protocol: "UDP"
            - containerPort: 7778
              name: "query"
              protocol: "TCP"
            - containerPort: 7946
              name: "gossip"
              protocol: "UDP"
            - containerPort: 8080
              name: "http"
              protocol: "TCP"
            - containerPort: 8081
              name: "telemetry"
              protocol: "TCP"
            - containerPort: 9090
              name: "grpc"
              protocol: "TCP"
            - containerPort: 7778
              name: "query-udp"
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
              cpu: "{{ index .Values.platform `sizes` `game-server` `cpuMax` }}"
              memory: "{{ index .Values.platform `sizes` `game-server` `memoryMax` }}"
            requests:
              cpu: "{{ index .Values.platform `sizes` `game-server` `cpu` }}"
              memory: "{{ index .Values.platform `sizes` `game-server` `memory` }}"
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
      priorityClassName: "{{ index .Values.platform `namespace` }}-play"
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "game-server"
      terminationGracePeriodSeconds: 300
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
              planetary-survival/role: "game-server"
          maxSkew: 1
          topologyKey: "topology.kubernetes.io/zone"
          whenUnsatisfiable: "ScheduleAnyway"
        - labelSelector:
            matchLabels:
              planetary-survival/role: "game-server"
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
              - secret:
                  items:
                    - key: "ticket-secret"
                      path: "Tickets__Secret"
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
            storage: "{{ index .Values.platform `sizes` `game-server` `storage` }}"
        storageClassName: "{{ index .Values.platform `storage` `class` }}"
