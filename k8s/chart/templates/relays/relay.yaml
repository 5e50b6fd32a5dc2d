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
            {{- include "vaultgrid.serverMounts" (list $ "relay") | nindent 12 }}
        {{- if .Values.dpk.enabled }}
            - { name: dpk-socket, mountPath: /run/dpk }
        {{- include "vaultgrid.dpkLink" (list . 10006 "UNIX-LISTEN:/run/dpk/dpk.sock,fork,unlink-early,mode=660,max-children=32" "OPENSSL:link.vaultgrid-dpk.svc:7465,TLS") | nindent 8 }}
        {{- end }}
      volumes:
        {{- include "vaultgrid.serverVolumes" (list $ "relay") | nindent 8 }}
        {{- if .Values.dpk.enabled }}
        {{- include "vaultgrid.dpkLinkVolumes" . | nindent 8 }}
        {{- end }}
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
