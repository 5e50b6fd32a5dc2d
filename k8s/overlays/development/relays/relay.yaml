# Rendered from k8s/chart by `make manifests`.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: relay
  namespace: vaultgrid-relays
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: relay }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: relay
  namespace: vaultgrid-relays
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: relay
  namespace: vaultgrid-relays
  labels:
    app.kubernetes.io/name: relay
    app.kubernetes.io/version: "0.6.0"
spec:
  replicas: 1
  # The updater resumes it, once no old silo is left.
  paused: true
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels: { app.kubernetes.io/name: relay }
  template:
    metadata:
      labels:
        app.kubernetes.io/name: relay
        vaultgrid.io/part: relay
      annotations:
        checksum/settings: 28962d67aa259f345263554053c9181f8ba8ca20ba1362dde7cb55780a676c6b
    spec:
      serviceAccountName: relay
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 45
      enableServiceLinks: false
      hostNetwork: false
      hostPID: false
      hostIPC: false
      shareProcessNamespace: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: relay }
      containers:
        - name: relay
          image: vaultgrid/relay:0.6.0
          imagePullPolicy: Never
          args: [run, --config, /etc/vaultgrid/relay.json]
          ports:
            - { name: rest, containerPort: 8443 }
            - { name: health, containerPort: 8080 }
            - { name: metrics, containerPort: 9464 }
          securityContext:
            runAsUser: 10003
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          startupProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /health/ready, port: health }
            periodSeconds: 5
            timeoutSeconds: 3
          resources: {"limits":{"memory":"512Mi"},"requests":{"cpu":"50m","memory":"192Mi"}}
          volumeMounts:
            - { name: config, mountPath: /etc/vaultgrid, readOnly: true }
            - { name: database, mountPath: /run/secrets/database, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            - { name: tls, mountPath: /run/secrets/relay, readOnly: true }
      volumes:
        - name: config
          configMap: { name: relay }
        - name: database
          secret: { secretName: database, defaultMode: 288 } # 0440
        - name: tmp
          emptyDir: { sizeLimit: 64Mi }
        - name: tls
          secret: { secretName: relay-tls, defaultMode: 288 } # 0440
