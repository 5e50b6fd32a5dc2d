{{- if eq .Values.part "workloads" }}
apiVersion: v1
kind: Pod
metadata:
  name: serving
  namespace: vaultgrid-relays
  labels: { vaultgrid.io/part: updater }
  annotations:
    helm.sh/hook: test
    helm.sh/hook-weight: "1"
spec:
  restartPolicy: Never
  activeDeadlineSeconds: 3600
  {{- include "vaultgrid.updater" (list . "wait") | nindent 2 }}
{{- end }}
