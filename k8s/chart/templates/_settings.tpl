{{/* What is left of the server's connections for each silo. Ten stay free for people and preflights; relays take two each, and one more runs during an update. */}}
{{- define "vaultgrid.siloPool" -}}
{{- $silos := mul .Values.clusters .Values.nodesPerCluster }}
{{- $others := add 10 (mul 2 (add1 .Values.relay.replicas)) }}
{{- $pool := div (sub .Values.database.maxConnections $others) $silos }}
{{- if lt $pool 4 }}
{{- fail (printf "database.maxConnections is %v; %d silos and %v relays need at least %d" .Values.database.maxConnections $silos .Values.relay.replicas (add $others (mul 4 $silos))) }}
{{- end }}
{{- min $pool 50 }}
{{- end }}

{{/* (list $ ROLE POOL) */}}
{{- define "vaultgrid.connection" -}}
{{- $database := (first .).Values.database -}}
Host={{ $database.host }};Port={{ $database.port }};Database={{ $database.name }};Username={{ index . 1 }};Passfile=/run/secrets/database/pgpass;SSL Mode=VerifyFull;Root Certificate=/run/secrets/database/ca.pem;Maximum Pool Size={{ index . 2 }}
{{- end }}

{{- define "vaultgrid.telemetry" -}}
Telemetry:
  TraceRatio: 0.01
  Prometheus: { Listen: "*", Port: 9464 }
  {{- with .Values.monitoring.collector }}
  Otlp: { Endpoint: {{ quote . }} }
  {{- end }}
{{- end }}

{{- define "vaultgrid.relayFiles" -}}
CertificateFile: /run/secrets/relay/relay.pem
KeyFile: /run/secrets/relay/relay.key
PassphraseFile: /run/secrets/relay/passphrase
RootFile: /run/secrets/relay/root.pem
AuthoritiesFile: /run/secrets/relay/authorities.pem
{{- end }}

{{- define "vaultgrid.siloDefaults" -}}
Storage:
  Kind: postgres
  Connection: {{ include "vaultgrid.connection" (list . .Values.database.siloRole (include "vaultgrid.siloPool" .)) | quote }}
  RelayRole: {{ .Values.database.relayRole }}
Health: { Listen: 0.0.0.0, Port: 8080 }
Webhooks:
  KeyFile: /run/secrets/webhook/key
  {{- if .Values.silo.webhookAuthorities }}
  Authorities: /etc/vaultgrid/webhook-authorities.pem
  {{- end }}
{{- with .Values.sites }}
Relay:
  CallsOnly: true
  {{- include "vaultgrid.relayFiles" . | nindent 2 }}
  Remotes:
    {{- range . }}
    - {{ dict "Name" .name "Clusters" .clusters "Address" .address "Relays" .relays | toJson }}
    {{- end }}
{{- end }}
{{ include "vaultgrid.telemetry" . }}
{{- end }}

{{- define "vaultgrid.relayDefaults" -}}
Relay:
  Listen: "*"
  Port: 8443
  HealthPort: 8080
  Drain: "00:00:05"
  {{- include "vaultgrid.relayFiles" . | nindent 2 }}
  {{- if .Values.dpk.enabled }}
  DpkSocket: /run/dpk/dpk.sock
  {{- end }}
  Membership:
    Connection: {{ include "vaultgrid.connection" (list . .Values.database.relayRole 2) | quote }}
{{ include "vaultgrid.telemetry" . }}
{{- end }}

{{/* The configuration file of a program: (list $ "silo") */}}
{{- define "vaultgrid.settings" -}}
{{- $root := first . }}{{ $program := last . }}
{{- $defaults := include (printf "vaultgrid.%sDefaults" $program) $root | fromYaml }}
{{- dict "VaultGrid" (mergeOverwrite $defaults (get $root.Values $program).settings) | toPrettyJson }}
{{- end }}

{{/* What a silo or relay reads and writes: (list $ "silo") */}}
{{- define "vaultgrid.serverMounts" -}}
- { name: config, mountPath: /etc/vaultgrid, readOnly: true }
- { name: database, mountPath: /run/secrets/database, readOnly: true }
- { name: tmp, mountPath: /tmp }
{{- if or (eq (last .) "relay") (first .).Values.sites }}
- { name: tls, mountPath: /run/secrets/relay, readOnly: true }
{{- end }}
{{- end }}

{{- define "vaultgrid.serverVolumes" -}}
- name: config
  configMap: { name: {{ last . }} }
- name: database
  secret: { secretName: database, defaultMode: 288 } # 0440
- name: tmp
  emptyDir: { sizeLimit: 64Mi }
{{- if eq (last .) "relay" }}
- name: tls
  secret: { secretName: relay-tls, defaultMode: 288 } # 0440
{{- else if (first .).Values.sites }}
- name: tls
  secret: { secretName: site-tls, defaultMode: 288 } # 0440
{{- end }}
{{- end }}
