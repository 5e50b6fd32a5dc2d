{{- if eq .Values.part "workloads" }}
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
    app.kubernetes.io/version: {{ include "vaultgrid.version" . | quote }}
spec:
  replicas: {{ .Values.relay.replicas }}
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
        checksum/settings: {{ include "vaultgrid.settings" (list . "relay") | sha256sum }}
    spec:
      serviceAccountName: relay
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 45
      {{- include "vaultgrid.pod" . | nindent 6 }}
      {{- include "vaultgrid.placement" .Values.relay | indent 6 }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: relay }
      containers:
        - name: relay
          {{- include "vaultgrid.image" (list . "relay") | nindent 10 }}
          args: [run, --config, /etc/vaultgrid/relay.json]
          ports:
            - { name: rest, containerPort: 8443 }
            - { name: health, containerPort: 8080 }
            - { name: metrics, containerPort: 9464 }
          {{- include "vaultgrid.unprivileged" 10003 | nindent 10 }}
          startupProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 2
            failureThreshold: 60
          {{- include "vaultgrid.healthProbes" . | nindent 10 }}
          resources: {{ toJson .Values.relay.resources }}
          volumeMounts:
            {{- include "vaultgrid.serverMounts" "relay" | nindent 12 }}
      volumes:
        {{- include "vaultgrid.serverVolumes" "relay" | nindent 8 }}
---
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
{{- end }}
