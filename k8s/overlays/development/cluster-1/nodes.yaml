# Rendered from k8s/chart by `make manifests`.
# A StatefulSet for each node, because a host may read every Secret that its pods' template names.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node-1
  namespace: vaultgrid-cluster-1
  labels:
    app.kubernetes.io/name: vault-node
    app.kubernetes.io/version: "0.6.0"
    vaultgrid.io/cluster: "1"
    vaultgrid.io/node: "1"
    vaultgrid.io/wallet: "0.5"
spec:
  replicas: 1
  serviceName: nodes
  podManagementPolicy: Parallel
  # The updater replaces the pod, once the other nodes serve.
  updateStrategy: { type: OnDelete }
  selector:
    matchLabels:
      app.kubernetes.io/name: vault-node
      vaultgrid.io/node: "1"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: vault-node
        vaultgrid.io/part: silo
        vaultgrid.io/cluster: "1"
        vaultgrid.io/node: "1"
      annotations:
        checksum/settings: a71a0ecded4290cef5a0e26862d110879bbf050bd75dba4309dac46fca758877
    spec:
      serviceAccountName: vault-node
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 45
      enableServiceLinks: false
      hostNetwork: false
      hostPID: false
      hostIPC: false
      shareProcessNamespace: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: { matchLabels: { app.kubernetes.io/name: vault-node } }
                namespaceSelector: { matchLabels: { vaultgrid.io/part: silos } }
      initContainers:
        - name: sealing-key
          image: vaultgrid/enclave:0.6.0
          imagePullPolicy: Never
          command:
            - sh
            - -ec
            - |
              # A group may read a Secret's files, and an enclave takes only a file of its own.
              cd /secret
              if [ -e own ] && [ -e former ] && ! cmp -s own former; then
                echo "this node's own Secret holds another key than its cluster's former Secret; copy the former key into it" >&2
                exit 1
              elif [ -e own ]; then
                install -m 0600 own /sealing/key
              elif [ -e former ]; then
                echo "warning: this host can read the sealing keys of the whole cluster; give each node a Secret of its own" >&2
                install -m 0600 former /sealing/key
              else
                echo "this node's Secret sealing-key-N is missing" >&2
                exit 1
              fi
          securityContext:
            runAsUser: 10001
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 10m, memory: 16Mi }
            limits: { memory: 64Mi }
          volumeMounts:
            - { name: sealing-key, mountPath: /secret, readOnly: true }
            - { name: sealing, mountPath: /sealing }
        - name: preflight
          image: vaultgrid/enclave:0.6.0
          imagePullPolicy: Never
          args:
            - preflight
            - --store
            - /var/lib/vaultgrid/store
            - --socket
            - /run/vaultgrid/enclave.sock
            - --allow-uid
            - "10002"
            - --audit-limit
            - "512"
            - --drain
            - "35"
            - --sealing-key-file
            - /sealing/key
          securityContext:
            runAsUser: 10001
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources: {"limits":{"memory":"512Mi"},"requests":{"cpu":"50m","memory":"256Mi"}}
          volumeMounts:
            - { name: store, mountPath: /var/lib/vaultgrid }
            - { name: run, mountPath: /run/vaultgrid }
            - { name: sealing, mountPath: /sealing, readOnly: true }
          terminationMessagePolicy: FallbackToLogsOnError
        # An older image would make the label vaultgrid.io/wallet untrue, and the next update would run both silos together.
        - name: silo-version
          image: vaultgrid/silo:0.6.0
          imagePullPolicy: Never
          command:
            - sh
            - -ec
            - |
              version=$(/usr/lib/vaultgrid/vaultgrid-silo --version)
              printf '%s\n' 0.5 "$version" | sort -VC && exit
              echo "vaultgrid: error: silo $version is too old for this chart; name the new images" >&2
              exit 1
          securityContext:
            runAsUser: 10002
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"100m","memory":"256Mi"}}
          terminationMessagePolicy: FallbackToLogsOnError
      containers:
        - name: enclave
          image: vaultgrid/enclave:0.6.0
          imagePullPolicy: Never
          args:
            - run
            - --store
            - /var/lib/vaultgrid/store
            - --socket
            - /run/vaultgrid/enclave.sock
            - --allow-uid
            - "10002"
            - --audit-limit
            - "512"
            - --drain
            - "35"
            - --sealing-key-file
            - /sealing/key
          securityContext:
            runAsUser: 10001
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources: {"limits":{"memory":"512Mi"},"requests":{"cpu":"50m","memory":"256Mi"}}
          volumeMounts:
            - { name: store, mountPath: /var/lib/vaultgrid }
            - { name: run, mountPath: /run/vaultgrid }
            - { name: sealing, mountPath: /sealing, readOnly: true }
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
          image: vaultgrid/silo:0.6.0
          imagePullPolicy: Never
          args:
            - run
            - --config
            - /etc/vaultgrid/silo.json
            - --set
            - VaultGrid:Name=vaultgrid-cluster-1-node-1
            - --set
            - VaultGrid:Membership:Address=$(POD_IP)
            - --set
            - VaultGrid:Enclaves:0:Node=1/1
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
          securityContext:
            runAsUser: 10002
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          # A migration of the database takes as long as it takes. A silo that can't start ends by itself.
          startupProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 2
            failureThreshold: 1800
          livenessProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /health/ready, port: health }
            periodSeconds: 5
            timeoutSeconds: 3
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"100m","memory":"256Mi"}}
          volumeMounts:
            - { name: run, mountPath: /run/vaultgrid }
            - { name: webhook-key, mountPath: /run/secrets/webhook, readOnly: true }
            - { name: config, mountPath: /etc/vaultgrid, readOnly: true }
            - { name: database, mountPath: /run/secrets/database, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: store
          persistentVolumeClaim: { claimName: store-node-1 }
        - name: run
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: sealing
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: sealing-key
          projected:
            defaultMode: 288 # 0440
            sources:
              - secret:
                  name: sealing-key-1
                  items: [{ key: key, path: own }]
                  optional: true
              - secret:
                  name: sealing-keys
                  items: [{ key: node-1, path: former }]
                  optional: true
        - name: config
          configMap: { name: silo }
        - name: database
          secret: { secretName: database, defaultMode: 288 } # 0440
        - name: tmp
          emptyDir: { sizeLimit: 64Mi }
        - name: webhook-key
          secret: { secretName: webhook-key, optional: true, defaultMode: 288 } # 0440
---
# A StatefulSet for each node, because a host may read every Secret that its pods' template names.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node-2
  namespace: vaultgrid-cluster-1
  labels:
    app.kubernetes.io/name: vault-node
    app.kubernetes.io/version: "0.6.0"
    vaultgrid.io/cluster: "1"
    vaultgrid.io/node: "2"
    vaultgrid.io/wallet: "0.5"
spec:
  replicas: 1
  serviceName: nodes
  podManagementPolicy: Parallel
  # The updater replaces the pod, once the other nodes serve.
  updateStrategy: { type: OnDelete }
  selector:
    matchLabels:
      app.kubernetes.io/name: vault-node
      vaultgrid.io/node: "2"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: vault-node
        vaultgrid.io/part: silo
        vaultgrid.io/cluster: "1"
        vaultgrid.io/node: "2"
      annotations:
        checksum/settings: a71a0ecded4290cef5a0e26862d110879bbf050bd75dba4309dac46fca758877
    spec:
      serviceAccountName: vault-node
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 45
      enableServiceLinks: false
      hostNetwork: false
      hostPID: false
      hostIPC: false
      shareProcessNamespace: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: { matchLabels: { app.kubernetes.io/name: vault-node } }
                namespaceSelector: { matchLabels: { vaultgrid.io/part: silos } }
      initContainers:
        - name: sealing-key
          image: vaultgrid/enclave:0.6.0
          imagePullPolicy: Never
          command:
            - sh
            - -ec
            - |
              # A group may read a Secret's files, and an enclave takes only a file of its own.
              cd /secret
              if [ -e own ] && [ -e former ] && ! cmp -s own former; then
                echo "this node's own Secret holds another key than its cluster's former Secret; copy the former key into it" >&2
                exit 1
              elif [ -e own ]; then
                install -m 0600 own /sealing/key
              elif [ -e former ]; then
                echo "warning: this host can read the sealing keys of the whole cluster; give each node a Secret of its own" >&2
                install -m 0600 former /sealing/key
              else
                echo "this node's Secret sealing-key-N is missing" >&2
                exit 1
              fi
          securityContext:
            runAsUser: 10001
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 10m, memory: 16Mi }
            limits: { memory: 64Mi }
          volumeMounts:
            - { name: sealing-key, mountPath: /secret, readOnly: true }
            - { name: sealing, mountPath: /sealing }
        - name: preflight
          image: vaultgrid/enclave:0.6.0
          imagePullPolicy: Never
          args:
            - preflight
            - --store
            - /var/lib/vaultgrid/store
            - --socket
            - /run/vaultgrid/enclave.sock
            - --allow-uid
            - "10002"
            - --audit-limit
            - "512"
            - --drain
            - "35"
            - --sealing-key-file
            - /sealing/key
          securityContext:
            runAsUser: 10001
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources: {"limits":{"memory":"512Mi"},"requests":{"cpu":"50m","memory":"256Mi"}}
          volumeMounts:
            - { name: store, mountPath: /var/lib/vaultgrid }
            - { name: run, mountPath: /run/vaultgrid }
            - { name: sealing, mountPath: /sealing, readOnly: true }
          terminationMessagePolicy: FallbackToLogsOnError
        # An older image would make the label vaultgrid.io/wallet untrue, and the next update would run both silos together.
        - name: silo-version
          image: vaultgrid/silo:0.6.0
          imagePullPolicy: Never
          command:
            - sh
            - -ec
            - |
              version=$(/usr/lib/vaultgrid/vaultgrid-silo --version)
              printf '%s\n' 0.5 "$version" | sort -VC && exit
              echo "vaultgrid: error: silo $version is too old for this chart; name the new images" >&2
              exit 1
          securityContext:
            runAsUser: 10002
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"100m","memory":"256Mi"}}
          terminationMessagePolicy: FallbackToLogsOnError
      containers:
        - name: enclave
          image: vaultgrid/enclave:0.6.0
          imagePullPolicy: Never
          args:
            - run
            - --store
            - /var/lib/vaultgrid/store
            - --socket
            - /run/vaultgrid/enclave.sock
            - --allow-uid
            - "10002"
            - --audit-limit
            - "512"
            - --drain
            - "35"
            - --sealing-key-file
            - /sealing/key
          securityContext:
            runAsUser: 10001
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources: {"limits":{"memory":"512Mi"},"requests":{"cpu":"50m","memory":"256Mi"}}
          volumeMounts:
            - { name: store, mountPath: /var/lib/vaultgrid }
            - { name: run, mountPath: /run/vaultgrid }
            - { name: sealing, mountPath: /sealing, readOnly: true }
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
          image: vaultgrid/silo:0.6.0
          imagePullPolicy: Never
          args:
            - run
            - --config
            - /etc/vaultgrid/silo.json
            - --set
            - VaultGrid:Name=vaultgrid-cluster-1-node-2
            - --set
            - VaultGrid:Membership:Address=$(POD_IP)
            - --set
            - VaultGrid:Enclaves:0:Node=1/2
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
          securityContext:
            runAsUser: 10002
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          # A migration of the database takes as long as it takes. A silo that can't start ends by itself.
          startupProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 2
            failureThreshold: 1800
          livenessProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /health/ready, port: health }
            periodSeconds: 5
            timeoutSeconds: 3
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"100m","memory":"256Mi"}}
          volumeMounts:
            - { name: run, mountPath: /run/vaultgrid }
            - { name: webhook-key, mountPath: /run/secrets/webhook, readOnly: true }
            - { name: config, mountPath: /etc/vaultgrid, readOnly: true }
            - { name: database, mountPath: /run/secrets/database, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: store
          persistentVolumeClaim: { claimName: store-node-2 }
        - name: run
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: sealing
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: sealing-key
          projected:
            defaultMode: 288 # 0440
            sources:
              - secret:
                  name: sealing-key-2
                  items: [{ key: key, path: own }]
                  optional: true
              - secret:
                  name: sealing-keys
                  items: [{ key: node-2, path: former }]
                  optional: true
        - name: config
          configMap: { name: silo }
        - name: database
          secret: { secretName: database, defaultMode: 288 } # 0440
        - name: tmp
          emptyDir: { sizeLimit: 64Mi }
        - name: webhook-key
          secret: { secretName: webhook-key, optional: true, defaultMode: 288 } # 0440
---
# A StatefulSet for each node, because a host may read every Secret that its pods' template names.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node-3
  namespace: vaultgrid-cluster-1
  labels:
    app.kubernetes.io/name: vault-node
    app.kubernetes.io/version: "0.6.0"
    vaultgrid.io/cluster: "1"
    vaultgrid.io/node: "3"
    vaultgrid.io/wallet: "0.5"
spec:
  replicas: 1
  serviceName: nodes
  podManagementPolicy: Parallel
  # The updater replaces the pod, once the other nodes serve.
  updateStrategy: { type: OnDelete }
  selector:
    matchLabels:
      app.kubernetes.io/name: vault-node
      vaultgrid.io/node: "3"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: vault-node
        vaultgrid.io/part: silo
        vaultgrid.io/cluster: "1"
        vaultgrid.io/node: "3"
      annotations:
        checksum/settings: a71a0ecded4290cef5a0e26862d110879bbf050bd75dba4309dac46fca758877
    spec:
      serviceAccountName: vault-node
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 45
      enableServiceLinks: false
      hostNetwork: false
      hostPID: false
      hostIPC: false
      shareProcessNamespace: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: { matchLabels: { app.kubernetes.io/name: vault-node } }
                namespaceSelector: { matchLabels: { vaultgrid.io/part: silos } }
      initContainers:
        - name: sealing-key
          image: vaultgrid/enclave:0.6.0
          imagePullPolicy: Never
          command:
            - sh
            - -ec
            - |
              # A group may read a Secret's files, and an enclave takes only a file of its own.
              cd /secret
              if [ -e own ] && [ -e former ] && ! cmp -s own former; then
                echo "this node's own Secret holds another key than its cluster's former Secret; copy the former key into it" >&2
                exit 1
              elif [ -e own ]; then
                install -m 0600 own /sealing/key
              elif [ -e former ]; then
                echo "warning: this host can read the sealing keys of the whole cluster; give each node a Secret of its own" >&2
                install -m 0600 former /sealing/key
              else
                echo "this node's Secret sealing-key-N is missing" >&2
                exit 1
              fi
          securityContext:
            runAsUser: 10001
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 10m, memory: 16Mi }
            limits: { memory: 64Mi }
          volumeMounts:
            - { name: sealing-key, mountPath: /secret, readOnly: true }
            - { name: sealing, mountPath: /sealing }
        - name: preflight
          image: vaultgrid/enclave:0.6.0
          imagePullPolicy: Never
          args:
            - preflight
            - --store
            - /var/lib/vaultgrid/store
            - --socket
            - /run/vaultgrid/enclave.sock
            - --allow-uid
            - "10002"
            - --audit-limit
            - "512"
            - --drain
            - "35"
            - --sealing-key-file
            - /sealing/key
          securityContext:
            runAsUser: 10001
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources: {"limits":{"memory":"512Mi"},"requests":{"cpu":"50m","memory":"256Mi"}}
          volumeMounts:
            - { name: store, mountPath: /var/lib/vaultgrid }
            - { name: run, mountPath: /run/vaultgrid }
            - { name: sealing, mountPath: /sealing, readOnly: true }
          terminationMessagePolicy: FallbackToLogsOnError
        # An older image would make the label vaultgrid.io/wallet untrue, and the next update would run both silos together.
        - name: silo-version
          image: vaultgrid/silo:0.6.0
          imagePullPolicy: Never
          command:
            - sh
            - -ec
            - |
              version=$(/usr/lib/vaultgrid/vaultgrid-silo --version)
              printf '%s\n' 0.5 "$version" | sort -VC && exit
              echo "vaultgrid: error: silo $version is too old for this chart; name the new images" >&2
              exit 1
          securityContext:
            runAsUser: 10002
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"100m","memory":"256Mi"}}
          terminationMessagePolicy: FallbackToLogsOnError
      containers:
        - name: enclave
          image: vaultgrid/enclave:0.6.0
          imagePullPolicy: Never
          args:
            - run
            - --store
            - /var/lib/vaultgrid/store
            - --socket
            - /run/vaultgrid/enclave.sock
            - --allow-uid
            - "10002"
            - --audit-limit
            - "512"
            - --drain
            - "35"
            - --sealing-key-file
            - /sealing/key
          securityContext:
            runAsUser: 10001
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources: {"limits":{"memory":"512Mi"},"requests":{"cpu":"50m","memory":"256Mi"}}
          volumeMounts:
            - { name: store, mountPath: /var/lib/vaultgrid }
            - { name: run, mountPath: /run/vaultgrid }
            - { name: sealing, mountPath: /sealing, readOnly: true }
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
          image: vaultgrid/silo:0.6.0
          imagePullPolicy: Never
          args:
            - run
            - --config
            - /etc/vaultgrid/silo.json
            - --set
            - VaultGrid:Name=vaultgrid-cluster-1-node-3
            - --set
            - VaultGrid:Membership:Address=$(POD_IP)
            - --set
            - VaultGrid:Enclaves:0:Node=1/3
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
          securityContext:
            runAsUser: 10002
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          # A migration of the database takes as long as it takes. A silo that can't start ends by itself.
          startupProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 2
            failureThreshold: 1800
          livenessProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /health/ready, port: health }
            periodSeconds: 5
            timeoutSeconds: 3
          resources: {"limits":{"memory":"1Gi"},"requests":{"cpu":"100m","memory":"256Mi"}}
          volumeMounts:
            - { name: run, mountPath: /run/vaultgrid }
            - { name: webhook-key, mountPath: /run/secrets/webhook, readOnly: true }
            - { name: config, mountPath: /etc/vaultgrid, readOnly: true }
            - { name: database, mountPath: /run/secrets/database, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: store
          persistentVolumeClaim: { claimName: store-node-3 }
        - name: run
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: sealing
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: sealing-key
          projected:
            defaultMode: 288 # 0440
            sources:
              - secret:
                  name: sealing-key-3
                  items: [{ key: key, path: own }]
                  optional: true
              - secret:
                  name: sealing-keys
                  items: [{ key: node-3, path: former }]
                  optional: true
        - name: config
          configMap: { name: silo }
        - name: database
          secret: { secretName: database, defaultMode: 288 } # 0440
        - name: tmp
          emptyDir: { sizeLimit: 64Mi }
        - name: webhook-key
          secret: { secretName: webhook-key, optional: true, defaultMode: 288 } # 0440
