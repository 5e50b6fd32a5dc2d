{{- /* The sample backend of samples/VaultGrid.Exchange/README.md. It is a client of the grid, in a namespace of its own. */}}
{{- define "vaultgrid.exchangeDefaults" -}}
Urls: https://*:8443
Kestrel:
  Certificates:
    Default: { Path: /run/secrets/exchange/tls.crt, KeyPath: /run/secrets/exchange/tls.key }
VaultGrid:
  Client:
    Address: https://relay.vaultgrid-relays.svc
    AuthoritiesFile: /run/secrets/exchange/authorities.pem
    PinsFile: /run/secrets/exchange/pins.json
    CertificateFile: /run/secrets/exchange/client.pem
    KeyFile: /run/secrets/exchange/client.key
    PassphraseFile: /run/secrets/exchange/passphrase
    LearnedDirectory: /var/lib/exchange/learned
Exchange:
  Ledger: /var/lib/exchange/ledger.db
  TokenFile: /run/secrets/exchange/token
  WebhookSecretFile: /run/secrets/exchange/webhook-secret
{{- end }}
{{- if and .Values.exchange.enabled (eq .Values.part "workloads") }}
{{- $settings := mergeOverwrite (include "vaultgrid.exchangeDefaults" . | fromYaml) .Values.exchange.settings }}
{{- $_ := $settings.Exchange.Accounts | default nil | required "exchange.settings.Exchange.Accounts is empty; name the wallet's accounts" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: exchange
  namespace: vaultgrid-exchange
data:
  exchange.json: |
    {{- toPrettyJson $settings | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: exchange
  namespace: vaultgrid-exchange
  labels: { app.kubernetes.io/name: exchange }
spec:
  # One process has the ledger's file.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/name: exchange }
  template:
    metadata:
      labels: { app.kubernetes.io/name: exchange, vaultgrid.io/part: exchange }
      annotations:
        checksum/settings: {{ toJson $settings | sha256sum }}
    spec:
      automountServiceAccountToken: false
      {{- include "vaultgrid.pod" . | nindent 6 }}
      containers:
        - name: exchange
          {{- include "vaultgrid.image" (list . "exchange") | nindent 10 }}
          args: [--config, /etc/exchange/exchange.json]
          ports: [{ name: api, containerPort: 8443 }]
          {{- include "vaultgrid.unprivileged" 10005 | nindent 10 }}
          startupProbe: { tcpSocket: { port: api }, periodSeconds: 2, failureThreshold: 60 }
          livenessProbe: { tcpSocket: { port: api }, periodSeconds: 10 }
          readinessProbe: { httpGet: { path: /health, port: api, scheme: HTTPS }, periodSeconds: 10, timeoutSeconds: 5 }
          resources: {{ toJson .Values.exchange.resources }}
          volumeMounts:
            - { name: config, mountPath: /etc/exchange, readOnly: true }
            - { name: secrets, mountPath: /run/secrets/exchange, readOnly: true }
            - { name: ledger, mountPath: /var/lib/exchange }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: config, configMap: { name: exchange } }
        - { name: secrets, secret: { secretName: exchange, defaultMode: 288 } } # 0440
        - { name: ledger, persistentVolumeClaim: { claimName: ledger } }
        - { name: tmp, emptyDir: { sizeLimit: 64Mi } }
---
apiVersion: v1
kind: Service
metadata:
  name: exchange
  namespace: vaultgrid-exchange
spec:
  selector: { app.kubernetes.io/name: exchange }
  ports: [{ name: api, port: 443, targetPort: api }]
{{- end }}
