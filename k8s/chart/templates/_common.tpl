{{- define "vaultgrid.version" -}}
{{ .Values.images.tag | default .Chart.AppVersion }}
{{- end }}

{{/* The image of a program, and when it is pulled: (list $ "silo") */}}
{{- define "vaultgrid.image" -}}
{{- $root := first . }}{{ $program := last . }}{{ $images := $root.Values.images -}}
image: {{ $images.registry }}/{{ $program }}:{{ include "vaultgrid.version" $root }}{{ with get $images.digests $program }}@{{ . }}{{ end }}
imagePullPolicy: {{ $images.pullPolicy }}
{{- end }}

{{/* What every pod of the chart does without. */}}
{{- define "vaultgrid.pod" -}}
enableServiceLinks: false
hostNetwork: false
hostPID: false
hostIPC: false
shareProcessNamespace: false
{{- with .Values.images.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
securityContext:
  runAsNonRoot: true
  fsGroup: 10000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- end }}

{{/* A container's security context, given its user. */}}
{{- define "vaultgrid.unprivileged" -}}
securityContext:
  runAsUser: {{ . }}
  runAsGroup: 10000
  allowPrivilegeEscalation: false
  privileged: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{- define "vaultgrid.placement" -}}
{{- with .nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{- define "vaultgrid.healthProbes" -}}
livenessProbe:
  httpGet: { path: /health/live, port: health }
  periodSeconds: 10
  timeoutSeconds: 5
readinessProbe:
  httpGet: { path: /health/ready, port: health }
  periodSeconds: 5
  timeoutSeconds: 3
{{- end }}
