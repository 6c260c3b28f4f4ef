---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/name: "{{ .Chart.Name }}"
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "{{ .Release.Name }}"
    planetary-survival/release: "3"
  name: "gateway"
  namespace: "{{ index .Values.platform `namespace` }}"
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "{{ .Chart.Name }}"
      app.kubernetes.io/component: "gateway"
      app.kubernetes.io/instance: "{{ .Release.Name }}"
      planetary-survival/release: "3"
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      annotations:
        planetary-survival/settings: "{{ list .Values.config.gateway .Values.platform.settings .Values.platform.coordinators | toJson | sha256sum }}"
        planetary-survival/monitoring: "{{ index .Values.platform `monitoring` `provider` }} {{ index .Values.platform `monitoringNamespace` }}"
      labels:
        app.kubernetes.io/name: "{{ .Chart.Name }}"
        app.kubernetes.io/component: "gateway"
        app.kubernetes.io/instance: "{{ .Release.Name }}"
        planetary-survival/role: "gateway"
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
            - name: "Gateway__CertificateFile"
              value: "/certificate/tls.crt"
            - name: "Gateway__KeyFile"
              value: "/certificate/tls.key"
            - name: "Gateway__Domain"
              value: "{{ index .Values.platform `domain` }}"
            - name: "Edge__Always"
              value: "true"
            - name: "Edge__Host"
              value: "{{ .Values.platform.front.edgeHost | default (print `play.` .Values.platform.domain) }}"
            - name: "Edge__LingerMax"
              value: "00:02:00"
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
                name: "gateway-config"
            - configMapRef:
                name: "mesh-settings"
            - secretRef:
                name: "gateway-sign-in"
                optional: true
          image: "{{ include `platform.image` (list .Values.platform `gateway` .Values.parameters.gateway.gateway_image) }}"
          imagePullPolicy: "IfNotPresent"
          lifecycle:
            preStop:
              sleep:
                seconds: 20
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
          name: "gateway"
          ports:
            - containerPort: 8080
              name: "http"
              protocol: "TCP"
            - containerPort: 8443
              name: "https"
              protocol: "TCP"
            - containerPort: 7777
              name: "edge"
              protocol: "UDP"
            - containerPort: 8081
              name: "telemetry"
              protocol: "TCP"
          readinessProbe:
            failureThreshold: 4
            httpGet:
              path: "/ready-or-standby"
              port: 8080
              scheme: "HTTP"
            initialDelaySeconds: 5
            periodSeconds: 2
            successThreshold: 1
            timeoutSeconds: 5
          resources:
            limits:
              cpu: "{{ index .Values.platform `sizes` `gateway` `cpuMax` }}"
              memory: "{{ index .Values.platform `sizes` `gateway` `memoryMax` }}"
            requests:
              cpu: "{{ index .Values.platform `sizes` `gateway` `cpu` }}"
              memory: "{{ index .Values.platform `sizes` `gateway` `memory` }}"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - "ALL"
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: "/tmp"
              name: "tmp"
            - mountPath: "/certificate"
              name: "gateway-tls"
              readOnly: true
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
      serviceAccountName: "gateway"
      terminationGracePeriodSeconds: 150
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
              planetary-survival/role: "gateway"
          maxSkew: 1
          topologyKey: "topology.kubernetes.io/zone"
          whenUnsatisfiable: "ScheduleAnyway"
        - labelSelector:
            matchLabels:
              planetary-survival/role: "gateway"
          maxSkew: 1
          topologyKey: "kubernetes.io/hostname"
          whenUnsatisfiable: "ScheduleAnyway"
      volumes:
        - emptyDir:
            sizeLimit: "256Mi"
          name: "tmp"
        - name: "gateway-tls"
          secret:
            optional: true
            secretName: "gateway-tls"
        - name: "mesh-tls"
          secret:
            secretName: "mesh-tls"
        - name: "mesh-secrets"
          projected:
            sources:
              - secret:
                  items:
                    - key: "account-keys"
                      path: "Accounts__Keys"
                  name: "mesh-secrets"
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
