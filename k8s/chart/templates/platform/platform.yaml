{{- /* The platform of docs/more/isolated-nodes.md. It needs nothing of the grid. */}}
{{- if and .Values.platform.enabled (eq .Values.part "workloads") }}
{{- $platform := .Values.platform }}
{{- $name := required "platform.name is empty; set it to what users call the platform" $platform.name }}
{{- $address := required "platform.address is empty; set it to the host:port at which devices and nodes reach the platform" $platform.address }}
{{- $settings := merge (dict "Name" $name "Address" $address "Listen" "0.0.0.0:7450") $platform.settings }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: platform
  namespace: vaultgrid-platform
data:
  platform.json: |
    {{- toPrettyJson $settings | nindent 4 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: nodes
  namespace: vaultgrid-platform
{{- with $platform.nodes }}
data:
  {{- range $node, $card := . }}
  {{ $node }}.card: {{ quote $card }}
  {{- end }}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: platform
  namespace: vaultgrid-platform
  labels: { app.kubernetes.io/name: platform }
spec:
  # One process has the queues and the accounts. For redundancy, users enrol at another platform.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/name: platform }
  template:
    metadata:
      labels: { app.kubernetes.io/name: platform, vaultgrid.io/part: platform }
      annotations:
        checksum/settings: {{ toJson $settings | sha256sum }}
    spec:
      automountServiceAccountToken: false
      {{- include "vaultgrid.pod" . | nindent 6 }}
      initContainers:
        - name: init
          {{- include "vaultgrid.image" (list . "relay") | nindent 10 }}
          command: [sh, -c, 'test -e /var/lib/platform/platform.card || exec "$0" "$@"', /usr/lib/vaultgrid/vaultgrid-relay]
          args:
            - platform
            - init
            - --dir=/var/lib/platform
            - --passphrase-file=/run/secrets/platform/passphrase
            - --name={{ $name }}
            - {{ printf "--address=%s" $address | quote }}
          {{- include "vaultgrid.unprivileged" 10003 | nindent 10 }}
          resources: {{ toJson $platform.resources }}
          volumeMounts:
            - { name: home, mountPath: /var/lib/platform }
            - { name: passphrase, mountPath: /run/secrets/platform, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      containers:
        - name: platform
          {{- include "vaultgrid.image" (list . "relay") | nindent 10 }}
          args:
            - platform
            - run
            - --dir=/var/lib/platform
            - --passphrase-file=/run/secrets/platform/passphrase
            {{- include "vaultgrid.monitorArgs" . | nindent 12 }}
          ports:
            - { name: tunnels, containerPort: 7450 }
            - { name: metrics, containerPort: 9464 }
          {{- include "vaultgrid.unprivileged" 10003 | nindent 10 }}
          {{- include "vaultgrid.monitorProbes" 120 | nindent 10 }}
          resources: {{ toJson $platform.resources }}
          volumeMounts:
            - { name: home, mountPath: /var/lib/platform }
            - { name: config, mountPath: /var/lib/platform/platform.json, subPath: platform.json, readOnly: true }
            - { name: nodes, mountPath: /var/lib/platform/nodes, readOnly: true }
            - { name: passphrase, mountPath: /run/secrets/platform, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: home, persistentVolumeClaim: { claimName: platform } }
        - { name: config, configMap: { name: platform } }
        - { name: nodes, configMap: { name: nodes } }
        - { name: passphrase, secret: { secretName: platform, defaultMode: 288 } } # 0440
        - { name: tmp, emptyDir: { sizeLimit: 64Mi } }
---
apiVersion: v1
kind: Service
metadata:
  name: platform
  namespace: vaultgrid-platform
  annotations: {{ toJson $platform.service.annotations }}
spec:
  {{- include "vaultgrid.exposure" $platform.service | nindent 2 }}
  selector: { app.kubernetes.io/name: platform }
  ports: [{ name: tunnels, port: {{ regexFind "[0-9]+$" $address }}, targetPort: tunnels }]
{{- end }}
