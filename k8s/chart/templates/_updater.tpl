{{/* The updater's pod, but for how it ends: (list $ VERB) */}}
{{- define "vaultgrid.updater" -}}
{{- $root := first . -}}
serviceAccountName: updater
automountServiceAccountToken: true
{{ include "vaultgrid.pod" $root }}
{{- include "vaultgrid.placement" $root.Values.relay }}
containers:
  - name: updater
    {{- include "vaultgrid.image" (list $root "cli") | nindent 4 }}
    command: [/updater/updater, {{ last . }}]
    {{- include "vaultgrid.unprivileged" 10004 | nindent 4 }}
    resources:
      requests: { cpu: 20m, memory: 32Mi }
      limits: { memory: 128Mi }
    volumeMounts:
      - { name: updater, mountPath: /updater, readOnly: true }
volumes:
  - name: updater
    configMap: { name: updater, defaultMode: 365 } # 0555
{{- end }}

{{- define "vaultgrid.updaterFiles" -}}
namespaces: |
  {{- range untilStep (int .Values.firstCluster) (add .Values.firstCluster .Values.clusters | int) 1 }}
  vaultgrid-cluster-{{ . }}
  {{- end }}
updater: |
  {{- .Files.Get "files/updater" | trim | nindent 2 }}
next-step.jq: |
  {{- .Files.Get "files/next-step.jq" | trim | nindent 2 }}
{{- end }}
