{{/* What a Service that may be reached from outside takes from its values. */}}
{{- define "vaultgrid.exposure" -}}
type: {{ .type }}
{{- with .loadBalancerSourceRanges }}
loadBalancerSourceRanges: {{ toJson . }}
{{- end }}
{{- end }}

{{/* The probes of a program whose --monitor is the port `metrics`, given how many seconds it may take to start. */}}
{{- define "vaultgrid.monitorProbes" -}}
startupProbe: { httpGet: { path: /health/live, port: metrics }, periodSeconds: 2, failureThreshold: {{ div . 2 }} }
livenessProbe: { httpGet: { path: /health/live, port: metrics }, periodSeconds: 10, timeoutSeconds: 5 }
readinessProbe: { httpGet: { path: /health/ready, port: metrics }, periodSeconds: 5, timeoutSeconds: 3 }
{{- end }}

{{- define "vaultgrid.monitorArgs" -}}
- --monitor=[::]:9464
{{- with .Values.monitoring.collector }}
- {{ printf "--collector=%s" . | quote }}
{{- end }}
{{- end }}

{{/* Egress to blockchain nodes, the name servers and the collector. */}}
{{- define "vaultgrid.toChains" -}}
- to: [{{ include "vaultgrid.neighbour" "chains" }}]
  ports: [{ protocol: TCP, port: 8545 }, { protocol: TCP, port: 8332 }]
- to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
  ports: [{ protocol: UDP, port: 53 }, { protocol: TCP, port: 53 }]
{{ include "vaultgrid.toCollector" . }}
{{- end }}

{{/*
One end of the link that carries the key manager's Unix socket to every relay: (list $ USER FROM TO).
Whoever reaches that socket can ask for tokens, so both ends prove that they have the Secret dpk-link.
*/}}
{{- define "vaultgrid.dpkLink" -}}
{{- $tls := "cert=/run/secrets/dpk-link/tls.crt,key=/run/secrets/dpk-link/tls.key,cafile=/run/secrets/dpk-link/tls.crt,verify=1,commonname=dpk-link" -}}
- name: dpk-link
  {{- include "vaultgrid.image" (list (first .) "cli") | nindent 2 }}
  command: [socat]
  args: [{{ index . 2 | replace "TLS" $tls | quote }}, {{ index . 3 | replace "TLS" $tls | quote }}]
  {{- include "vaultgrid.unprivileged" (index . 1) | nindent 2 }}
  resources:
    requests: { cpu: 10m, memory: 16Mi }
    limits: { memory: 128Mi }
  volumeMounts:
    - { name: dpk-socket, mountPath: /run/dpk }
    - { name: dpk-link, mountPath: /run/secrets/dpk-link, readOnly: true }
{{- end }}

{{- define "vaultgrid.dpkLinkVolumes" -}}
- { name: dpk-socket, emptyDir: { medium: Memory, sizeLimit: 1Mi } }
- { name: dpk-link, secret: { secretName: dpk-link, defaultMode: 288 } } # 0440
{{- end }}

{{/* The command of the client "agent" or "screener". Its claim keeps what it learns: pins in a copy, and revocations below HOME. */}}
{{- define "vaultgrid.clientCommand" -}}
command:
  - sh
  - -ec
  - test -s "$VAULTGRID_PINS" || install -m 600 /run/secrets/{{ . }}/pins.json "$VAULTGRID_PINS"; exec vaultgrid "$@"
  - sh
env:
  - { name: VAULTGRID_PINS, value: /var/lib/{{ . }}/pins.json }
  - { name: HOME, value: /var/lib/{{ . }} }
{{- end }}
