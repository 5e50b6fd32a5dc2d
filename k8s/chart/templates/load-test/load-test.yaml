{{- /* One run of the load harness: k8s/README.md. */}}
{{- if eq .Values.part "load-test" }}
{{- $load := .Values.loadTest }}
{{- $_ := required "images.registry is empty; give the values of the release" .Values.images.registry }}
{{ include "vaultgrid.denyAll" "vaultgrid-load-test" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: load-test
  namespace: vaultgrid-load-test
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: load-test }
  policyTypes: [Egress]
  egress:
    {{- if $load.grains }}
    - to: [{{ include "vaultgrid.peer" "silo" }}]
      ports: [{ protocol: TCP, port: 30000 }]
    {{- include "vaultgrid.toDatabase" . | nindent 4 }}
    {{- else }}
    - to: [{{ include "vaultgrid.peer" "relay" }}]
      ports: [{ protocol: TCP, port: 8443 }]
    {{- end }}
    {{- include "vaultgrid.toChains" . | nindent 4 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: load-test
  namespace: vaultgrid-load-test
spec:
  # A second try would pay again, under new ids.
  backoffLimit: 0
  activeDeadlineSeconds: {{ int $load.deadline }}
  template:
    metadata:
      labels: { app.kubernetes.io/name: load-test }
    spec:
      restartPolicy: Never
      # A stopped run finishes the payments that it has ordered.
      terminationGracePeriodSeconds: 110
      automountServiceAccountToken: false
      {{- include "vaultgrid.pod" . | nindent 6 }}
      containers:
        - name: load-test
          {{- include "vaultgrid.image" (list . "cli") | nindent 10 }}
          command: [dotnet, /usr/lib/vaultgrid/programs/vaultgrid-load/VaultGrid.LoadTest.dll]
          args:
            - --allow-remote
            - --output=/tmp/load
            - {{ $load.grains | ternary "--grains" "--grid=https://relay.vaultgrid-relays.svc" }}
            {{- range $load.args | default nil | required "loadTest.args is empty; say what load to put on" }}
            - {{ quote . }}
            {{- end }}
          env:
            - { name: VAULTGRID_AUTHORITIES, value: /run/secrets/load-test/authorities.pem }
            - { name: VAULTGRID_CLIENT_CERT, value: /run/secrets/load-test/client.pem }
            - { name: VAULTGRID_CLIENT_KEY, value: /run/secrets/load-test/client.key }
            - { name: VAULTGRID_PASSPHRASE_FILE, value: /run/secrets/load-test/passphrase }
            - { name: VAULTGRID_PINS, value: /run/secrets/load-test/pins.json }
            {{- if $load.grains }}
            - name: VaultGrid__GrainClient__Connection
              value: {{ include "vaultgrid.connection" (list . .Values.database.relayRole 2) | quote }}
            {{- end }}
          {{- include "vaultgrid.unprivileged" 10004 | nindent 10 }}
          resources: {{ toJson $load.resources }}
          volumeMounts:
            - { name: secrets, mountPath: /run/secrets/load-test, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            {{- if $load.grains }}
            - { name: database, mountPath: /run/secrets/database, readOnly: true }
            {{- end }}
      volumes:
        - { name: secrets, secret: { secretName: load-test, defaultMode: 288 } } # 0440
        - { name: tmp, emptyDir: { sizeLimit: 64Mi } }
        {{- if $load.grains }}
        - { name: database, secret: { secretName: database, defaultMode: 288 } }
        {{- end }}
{{- end }}
