{{/* The values of one node, as JSON: (list $ CLUSTER NODE) */}}
{{- define "vaultgrid.node" -}}
{{- $values := (first .).Values }}{{ $id := printf "%d/%d" (index . 1) (index . 2) }}
{{- $node := mergeOverwrite (deepCopy $values.node) (dict "enclave" (deepCopy $values.enclave)) (get $values.nodes $id | default dict) }}
{{- $enclave := $node.enclave }}
{{- if and (eq $enclave.adapter "pkcs11") (not (and $enclave.pkcs11.module $enclave.pkcs11.token)) }}
{{- fail (printf "node %s has the adapter pkcs11; set enclave.pkcs11.module and enclave.pkcs11.token" $id) }}
{{- end }}
{{- if and (eq $enclave.adapter "pkcs11") $enclave.pkcs11.endpoints (eq $enclave.seccompProfile "vaultgrid/enclave.json") }}
{{- fail (printf "node %s has a network HSM, which vaultgrid/enclave.json forbids; set enclave.seccompProfile" $id) }}
{{- end }}
{{- if and (eq $enclave.adapter "tpm") (not (hasKey $node.nodeSelector "kubernetes.io/hostname")) }}
{{- fail (printf "node %s has a TPM, so its store opens on one host only; name it as kubernetes.io/hostname in the node's nodeSelector" $id) }}
{{- end }}
{{- if and (eq $enclave.adapter "tpm") (hasPrefix "device" $enclave.tpm.tcti) (not $enclave.tpm.resource) }}
{{- fail (printf "node %s has a TPM; set enclave.tpm.resource to the name under which a device plugin offers it" $id) }}
{{- end }}
{{- toJson $node }}
{{- end }}

{{/* What the enclave and its preflight have in common: (list $ ENCLAVE VERB) */}}
{{- define "vaultgrid.enclave" -}}
{{- $enclave := index . 1 }}{{ $resources := deepCopy $enclave.resources -}}
{{ include "vaultgrid.image" (list (first .) "enclave") }}
args:
  - {{ last . }}
  - --store
  - /var/lib/vaultgrid/store
  - --socket
  - /run/vaultgrid/enclave.sock
  - --allow-uid
  - "10002"
  - --audit-limit
  - {{ $enclave.auditLimit | int | quote }}
  - --drain
  - "35"
  {{- if $enclave.requireNamedDevice }}
  - --require-named-device
  {{- end }}
  {{- if eq $enclave.adapter "software" }}
  - --sealing-key-file
  - /sealing/key
  {{- else if eq $enclave.adapter "pkcs11" }}
  - --adapter
  - pkcs11
  - --pkcs11-module
  - {{ quote $enclave.pkcs11.module }}
  - --pkcs11-token
  - {{ quote $enclave.pkcs11.token }}
  - --pkcs11-pin-file
  - /sealing/key
  {{- if $enclave.pkcs11.endpoints }}
  - --pkcs11-network
  {{- end }}
  {{- else }}
  - --adapter
  - tpm
  - --tpm-tcti
  - {{ quote $enclave.tpm.tcti }}
  - --tpm-pcrs
  - {{ quote $enclave.tpm.pcrs }}
  {{- with $enclave.tpm.resource }}{{ $_ := set $resources.limits . 1 }}{{ end }}
  {{- end }}
  {{- range $enclave.extraArgs }}
  - {{ quote . }}
  {{- end }}
{{- with $enclave.extraEnv }}
env: {{ toJson . }}
{{- end }}
{{ include "vaultgrid.unprivileged" 10001 }}
  {{- with $enclave.seccompProfile }}
  seccompProfile: { type: Localhost, localhostProfile: {{ . }} }
  {{- end }}
resources: {{ toJson $resources }}
volumeMounts:
  - { name: store, mountPath: /var/lib/vaultgrid }
  - { name: run, mountPath: /run/vaultgrid }
  - { name: sealing, mountPath: /sealing, readOnly: true }
  {{- range $enclave.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{/* Root on a host reads the memory of every enclave there. */}}
{{- define "vaultgrid.apart" -}}
podAntiAffinity:
  {{- if ne .Values.hosts "shared" }}
  requiredDuringSchedulingIgnoredDuringExecution:
    - topologyKey: kubernetes.io/hostname
      labelSelector: { matchLabels: { app.kubernetes.io/name: vault-node } }
    {{- if eq .Values.hosts "separate" }}
    # Namespaces of 0.2.0 lack this label, so that their nodes can stay where their volumes are.
    - topologyKey: kubernetes.io/hostname
      labelSelector: { matchLabels: { app.kubernetes.io/name: vault-node } }
      namespaceSelector: { matchLabels: { vaultgrid.io/hosts: separate } }
    {{- end }}
  {{- end }}
  preferredDuringSchedulingIgnoredDuringExecution:
    - weight: 100
      podAffinityTerm:
        topologyKey: kubernetes.io/hostname
        labelSelector: { matchLabels: { app.kubernetes.io/name: vault-node } }
        namespaceSelector: { matchLabels: { vaultgrid.io/part: silos } }
{{- end }}

{{/* Silos with different values here must not keep one wallet together. An image's tag can't tell, since users choose it. */}}
{{- define "vaultgrid.walletVersion" -}}0.5{{- end }}

{{- /* A payment leaves about 1,600 bytes of ledger, and the audit log has its limit. A quarter stays free, below which an alert fires. */}}
{{- define "vaultgrid.storeSize" }}
{{- $store := .Values.store }}
{{- if $store.size }}
{{- $store.size }}
{{- else if and $store.defaultSize (not $store.paymentsPerDay) }}
{{- $store.defaultSize }}
{{- else }}
{{- $ledgers := mul ($store.paymentsPerDay | default 10000) 365 ($store.years | default 3) 1600 }}
{{- $bytes := div (mul (add $ledgers (mul .Values.enclave.auditLimit 1048576)) 4) 3 }}
{{- div (add $bytes 1073741823) 1073741824 }}Gi
{{- end }}
{{- end }}
