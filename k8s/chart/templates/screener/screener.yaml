{{- /* The screener of docs/build/screening.md. It has a namespace of its own, so that whoever pays can't read its key. */}}
{{- if and .Values.screener.enabled (eq .Values.part "workloads") }}
{{- $screener := .Values.screener }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: screener
  namespace: vaultgrid-screener
  labels: { app.kubernetes.io/name: screener }
spec:
  # One screener has the claim.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/name: screener }
  template:
    metadata:
      labels: { app.kubernetes.io/name: screener, vaultgrid.io/part: screener }
    spec:
      automountServiceAccountToken: false
      {{- include "vaultgrid.pod" . | nindent 6 }}
      containers:
        - name: screener
          {{- include "vaultgrid.image" (list . "cli") | nindent 10 }}
          {{- include "vaultgrid.clientCommand" "screener" | nindent 10 }}
          args:
            - screener
            {{- range $screener.keys | default nil | required "screener.keys is empty; name the keys to screen" }}
            - {{ quote . }}
            {{- end }}
            {{- range $screener.lists }}
            - {{ printf "--list=/lists/%s" . | quote }}
            {{- end }}
            - --max-age={{ $screener.maxAge }}
            - --state=/var/lib/screener/state
            - --grid=https://relay.vaultgrid-relays.svc
            - --grid-authorities=/run/secrets/screener/authorities.pem
            - --client-cert=/run/secrets/screener/client.pem
            - --client-key=/run/secrets/screener/client.key
            - --passphrase-file=/run/secrets/screener/passphrase
          {{- include "vaultgrid.unprivileged" 10004 | nindent 10 }}
          resources: {{ toJson $screener.resources }}
          volumeMounts:
            - { name: state, mountPath: /var/lib/screener }
            - { name: secrets, mountPath: /run/secrets/screener, readOnly: true }
            - { name: lists, mountPath: /lists, readOnly: true }
            - { name: tmp, mountPath: /tmp }
        {{- range $screener.containers }}
        - {{ mergeOverwrite (include "vaultgrid.unprivileged" 10005 | fromYaml) . | toJson }}
        {{- end }}
      volumes:
        - { name: state, persistentVolumeClaim: { claimName: screener } }
        - { name: secrets, secret: { secretName: screener, defaultMode: 288 } } # 0440
        - {{ $screener.volume | default nil | required "screener.volume is empty; name the volume with the lists" | merge (dict "name" "lists") | toJson }}
        - { name: tmp, emptyDir: { sizeLimit: 64Mi } }
{{- end }}
