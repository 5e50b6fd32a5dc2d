{{- if eq .Values.part "workloads" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: relay
  namespace: vaultgrid-relays
data:
  relay.json: |
    {{- include "vaultgrid.settings" (list . "relay") | nindent 4 }}
{{- end }}
