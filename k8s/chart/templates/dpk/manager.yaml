{{- /* The key manager of docs/more/dpk.md. It is a client of the grid, and its key stays out of the relays' namespace. */}}
{{- if and .Values.dpk.enabled (eq .Values.part "workloads") }}
{{- $dpk := .Values.dpk }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: manager
  namespace: vaultgrid-dpk
  labels: { app.kubernetes.io/name: dpk-manager }
spec:
  # One manager for each registry.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/name: dpk-manager }
  template:
    metadata:
      labels: { app.kubernetes.io/name: dpk-manager, vaultgrid.io/part: dpk-manager }
    spec:
      automountServiceAccountToken: false
      {{- include "vaultgrid.pod" . | nindent 6 }}
      containers:
        - name: manager
          {{- include "vaultgrid.image" (list . "cli") | nindent 10 }}
          args:
            - dpk
            - manage
            - /var/lib/dpk
            - --cluster={{ $dpk.cluster }}
            - {{ printf "--key=%s" $dpk.key | quote }}
            - --socket=/run/dpk/dpk.sock
            - --grid=https://relay.vaultgrid-relays.svc
            - --grid-authorities=/run/secrets/dpk/authorities.pem
            - --client-cert=/run/secrets/dpk/client.pem
            - --client-key=/run/secrets/dpk/client.key
            - --passphrase-file=/run/secrets/dpk/passphrase
            {{- include "vaultgrid.monitorArgs" . | nindent 12 }}
            {{- range $dpk.extraArgs }}
            - {{ quote . }}
            {{- end }}
          env: [{ name: HOME, value: /var/lib/dpk }]
          ports:
            - { name: devices, containerPort: 7460 }
            - { name: metrics, containerPort: 9464 }
          {{- include "vaultgrid.unprivileged" 10004 | nindent 10 }}
          # At its first start it waits until its key is on the chain.
          {{- include "vaultgrid.monitorProbes" 900 | nindent 10 }}
          resources: {{ toJson $dpk.resources }}
          volumeMounts:
            - { name: home, mountPath: /var/lib/dpk }
            - { name: secrets, mountPath: /var/lib/dpk/network.json, subPath: network.json, readOnly: true }
            - { name: secrets, mountPath: /run/secrets/dpk, readOnly: true }
            - { name: dpk-socket, mountPath: /run/dpk }
            - { name: tmp, mountPath: /tmp }
        {{- include "vaultgrid.dpkLink" (list . 10006 "OPENSSL-LISTEN:7465,fork,reuseaddr,max-children=32,TLS" "UNIX-CONNECT:/run/dpk/dpk.sock") | nindent 8 }}
      volumes:
        - { name: home, persistentVolumeClaim: { claimName: dpk } }
        - { name: secrets, secret: { secretName: manager, defaultMode: 288 } } # 0440
        - { name: tmp, emptyDir: { sizeLimit: 64Mi } }
        {{- include "vaultgrid.dpkLinkVolumes" . | nindent 8 }}
---
apiVersion: v1
kind: Service
metadata:
  name: manager
  namespace: vaultgrid-dpk
  annotations: {{ toJson $dpk.service.annotations }}
spec:
  {{- include "vaultgrid.exposure" $dpk.service | nindent 2 }}
  selector: { app.kubernetes.io/name: dpk-manager }
  ports: [{ name: devices, port: 7460, targetPort: devices }]
---
# Apart from the devices' Service, which may be public.
apiVersion: v1
kind: Service
metadata:
  name: link
  namespace: vaultgrid-dpk
spec:
  selector: { app.kubernetes.io/name: dpk-manager }
  ports: [{ name: link, port: 7465 }]
{{- end }}
