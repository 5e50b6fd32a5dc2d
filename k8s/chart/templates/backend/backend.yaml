{{- /* A backend and its agent (docs/more/agent.md). Only the agent has the client's key, and only this pod reaches it. */}}
{{- if and .Values.backend.enabled (eq .Values.part "workloads") }}
{{- $backend := .Values.backend }}
{{- $orders := dict }}
{{- range $account, $order := $backend.sweeps }}{{ $_ := set $orders $account (toJson $order) }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: agent-sweeps
  namespace: vaultgrid-backend
data: {{ toJson $orders }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: backend
  namespace: vaultgrid-backend
  labels: { app.kubernetes.io/name: backend }
spec:
  # One agent has the claim.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/name: backend }
  template:
    metadata:
      labels: { app.kubernetes.io/name: backend, vaultgrid.io/part: backend }
      annotations:
        checksum/sweeps: {{ toJson $orders | sha256sum }}
    spec:
      automountServiceAccountToken: false
      {{- include "vaultgrid.pod" . | nindent 6 }}
      containers:
        - name: agent
          {{- include "vaultgrid.image" (list . "cli") | nindent 10 }}
          {{- include "vaultgrid.clientCommand" "agent" | nindent 10 }}
            # From the Secret, since the URL may have an API key.
            - { name: VAULTGRID_CHAIN_NODE, valueFrom: { secretKeyRef: { name: agent, key: chain-node, optional: true } } }
          args:
            - agent
            - --wallet=127.0.0.1:8560
            - --token-file=/run/secrets/agent-token/token
            - --state=/var/lib/agent/state
            - --grid=https://relay.vaultgrid-relays.svc
            - --grid-authorities=/run/secrets/agent/authorities.pem
            - --client-cert=/run/secrets/agent/client.pem
            - --client-key=/run/secrets/agent/client.key
            - --passphrase-file=/run/secrets/agent/passphrase
            {{- range $account, $_ := $orders }}
            - --sweep
            - {{ $account }}=/etc/agent-sweeps/{{ $account }}
            {{- end }}
          {{- include "vaultgrid.unprivileged" 10004 | nindent 10 }}
          # The kubelet can't reach the pod's loopback. A refusal is an answer too.
          readinessProbe: { exec: { command: [curl, -s, --noproxy, "*", "http://127.0.0.1:8560"] }, periodSeconds: 10, timeoutSeconds: 5 }
          resources: {{ toJson $backend.resources }}
          volumeMounts:
            - { name: agent-state, mountPath: /var/lib/agent }
            - { name: agent-secrets, mountPath: /run/secrets/agent, readOnly: true }
            - { name: agent-token, mountPath: /run/secrets/agent-token, readOnly: true }
            - { name: agent-sweeps, mountPath: /etc/agent-sweeps, readOnly: true }
            - { name: agent-tmp, mountPath: /tmp }
        {{- range $backend.containers }}
        - {{ mergeOverwrite (include "vaultgrid.unprivileged" 10005 | fromYaml) . | toJson }}
        {{- end }}
      volumes:
        - { name: agent-state, persistentVolumeClaim: { claimName: backend } }
        - { name: agent-secrets, secret: { secretName: agent, defaultMode: 288 } } # 0440
        - { name: agent-token, secret: { secretName: agent-token, defaultMode: 288 } }
        - { name: agent-sweeps, configMap: { name: agent-sweeps } }
        - { name: agent-tmp, emptyDir: { sizeLimit: 64Mi } }
        {{- range $backend.volumes }}
        - {{ toJson . }}
        {{- end }}
{{- end }}
