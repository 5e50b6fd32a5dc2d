{{- if eq .Values.part "workloads" }}
{{- range $cluster := untilStep (int .Values.firstCluster) (add .Values.firstCluster .Values.clusters | int) 1 }}
{{- range $number := untilStep 1 (add1 $.Values.nodesPerCluster | int) 1 }}
{{- $node := include "vaultgrid.node" (list $ $cluster $number) | fromJson }}
{{- $enclave := $node.enclave }}
---
# A StatefulSet for each node, because a host may read every Secret that its pods' template names.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node-{{ $number }}
  namespace: vaultgrid-cluster-{{ $cluster }}
  labels:
    app.kubernetes.io/name: vault-node
    app.kubernetes.io/version: {{ include "vaultgrid.version" $ | quote }}
    vaultgrid.io/cluster: "{{ $cluster }}"
    vaultgrid.io/node: "{{ $number }}"
    vaultgrid.io/wallet: {{ include "vaultgrid.walletVersion" $ | quote }}
spec:
  replicas: 1
  serviceName: nodes
  podManagementPolicy: Parallel
  # The updater replaces the pod, once the other nodes serve.
  updateStrategy: { type: OnDelete }
  selector:
    matchLabels:
      app.kubernetes.io/name: vault-node
      vaultgrid.io/node: "{{ $number }}"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: vault-node
        vaultgrid.io/part: silo
        vaultgrid.io/cluster: "{{ $cluster }}"
        vaultgrid.io/node: "{{ $number }}"
      annotations:
        checksum/settings: {{ print (include "vaultgrid.settings" (list $ "silo")) $.Values.silo.webhookAuthorities | sha256sum }}
    spec:
      serviceAccountName: vault-node
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 45
      {{- include "vaultgrid.pod" $ | nindent 6 }}
        {{- if and (eq $enclave.adapter "tpm") $enclave.tpm.group }}
        supplementalGroups: [{{ int $enclave.tpm.group }}]
        {{- end }}
      {{- with $node.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      {{- include "vaultgrid.placement" $node | indent 6 }}
      affinity:
        {{- include "vaultgrid.apart" $ | nindent 8 }}
      initContainers:
        {{- if ne $enclave.adapter "tpm" }}
        - name: sealing-key
          {{- include "vaultgrid.image" (list $ "enclave") | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              {{- $.Files.Get "files/hand-over-key.sh" | trim | nindent 14 }}
          {{- include "vaultgrid.unprivileged" 10001 | nindent 10 }}
          resources:
            requests: { cpu: 10m, memory: 16Mi }
            limits: { memory: 64Mi }
          volumeMounts:
            - { name: sealing-key, mountPath: /secret, readOnly: true }
            - { name: sealing, mountPath: /sealing }
        {{- end }}
        - name: preflight
          {{- include "vaultgrid.enclave" (list $ $enclave "preflight") | nindent 10 }}
          terminationMessagePolicy: FallbackToLogsOnError
        {{- if $.Values.silo.settings.Chains }}
        # An older image would make the label vaultgrid.io/wallet untrue, and the next update would run both silos together.
        - name: silo-version
          {{- include "vaultgrid.image" (list $ "silo") | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              version=$(/usr/lib/vaultgrid/vaultgrid-silo --version)
              printf '%s\n' {{ include "vaultgrid.walletVersion" $ }} "$version" | sort -VC && exit
              echo "vaultgrid: error: silo $version is too old for this chart; name the new images" >&2
              exit 1
          {{- include "vaultgrid.unprivileged" 10002 | nindent 10 }}
          resources: {{ toJson $.Values.silo.resources }}
          terminationMessagePolicy: FallbackToLogsOnError
        {{- end }}
      containers:
        - name: enclave
          {{- include "vaultgrid.enclave" (list $ $enclave "run") | nindent 10 }}
          startupProbe:
            exec: { command: [test, -S, /run/vaultgrid/enclave.sock] }
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            exec: { command: [/usr/lib/vaultgrid/vaultgrid-enclave, probe, --socket, /run/vaultgrid/enclave.sock] }
            periodSeconds: 15
            timeoutSeconds: 15
            failureThreshold: 3
            # A hung enclave doesn't act on SIGTERM.
            terminationGracePeriodSeconds: 5
        - name: silo
          {{- include "vaultgrid.image" (list $ "silo") | nindent 10 }}
          args:
            - run
            - --config
            - /etc/vaultgrid/silo.json
            - --set
            - VaultGrid:Name=vaultgrid-cluster-{{ $cluster }}-node-{{ $number }}
            - --set
            - VaultGrid:Membership:Address=$(POD_IP)
            - --set
            - VaultGrid:Enclaves:0:Node={{ $cluster }}/{{ $number }}
            - --set
            - VaultGrid:Enclaves:0:Socket=/run/vaultgrid/enclave.sock
          env:
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
          ports:
            - { name: silo, containerPort: 11111 }
            - { name: gateway, containerPort: 30000 }
            - { name: health, containerPort: 8080 }
            - { name: metrics, containerPort: 9464 }
          {{- include "vaultgrid.unprivileged" 10002 | nindent 10 }}
          # A migration of the database takes as long as it takes. A silo that can't start ends by itself.
          startupProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 2
            failureThreshold: 1800
          {{- include "vaultgrid.healthProbes" . | nindent 10 }}
          resources: {{ toJson $.Values.silo.resources }}
          volumeMounts:
            - { name: run, mountPath: /run/vaultgrid }
            - { name: webhook-key, mountPath: /run/secrets/webhook, readOnly: true }
            {{- include "vaultgrid.serverMounts" (list $ "silo") | nindent 12 }}
      volumes:
        - name: store
          persistentVolumeClaim: { claimName: store-node-{{ $number }} }
        - name: run
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: sealing
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        {{- if ne $enclave.adapter "tpm" }}
        {{- $former := and (eq $enclave.adapter "software") $enclave.software.formerSecret }}
        - name: sealing-key
          projected:
            defaultMode: 288 # 0440
            sources:
              - secret:
                  name: sealing-key-{{ $number }}
                  items: [{ key: {{ eq $enclave.adapter "software" | ternary "key" "pin" }}, path: own }]
                  optional: {{ not (empty $former) }}
              {{- with $former }}
              - secret:
                  name: {{ . }}
                  items: [{ key: node-{{ $number }}, path: former }]
                  optional: true
              {{- end }}
        {{- end }}
        {{- include "vaultgrid.serverVolumes" (list $ "silo") | nindent 8 }}
        - name: webhook-key
          secret: { secretName: webhook-key, optional: true, defaultMode: 288 } # 0440
        {{- range $enclave.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
{{- end }}
{{- end }}
{{- end }}
