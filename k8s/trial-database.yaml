# One PostgreSQL server without backups, for the trial of README.md. It needs the namespace `database` and the Secret `tls`.
apiVersion: v1
kind: Service
metadata:
  name: postgres
  namespace: database
spec:
  selector: { app.kubernetes.io/name: postgres }
  ports: [{ port: 5432 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: postgres
  namespace: database
spec:
  serviceName: postgres
  selector:
    matchLabels: { app.kubernetes.io/name: postgres }
  template:
    metadata:
      labels: { app.kubernetes.io/name: postgres }
    spec:
      automountServiceAccountToken: false
      securityContext: { runAsUser: 999, runAsGroup: 999, fsGroup: 999, fsGroupChangePolicy: OnRootMismatch }
      containers:
        - name: postgres
          image: docker.io/library/postgres:15
          imagePullPolicy: IfNotPresent
          env:
            - { name: PGDATA, value: /volume/data }
            - { name: PGHOST, value: /tmp }
          command:
            - sh
            - -ec
            - |
              if [ ! -e "$PGDATA/PG_VERSION" ]; then
                initdb --encoding UTF8 --no-locale
                printf '%s\n' 'local all postgres trust' 'hostssl all all all scram-sha-256' > "$PGDATA/pg_hba.conf"
              fi
              exec postgres -c listen_addresses='*' -c unix_socket_directories=/tmp -c jit=off \
                -c ssl=on -c ssl_cert_file=/tls/tls.crt -c ssl_key_file=/tls/tls.key
          readinessProbe:
            exec: { command: [pg_isready] }
            timeoutSeconds: 10
          resources:
            requests: { cpu: 100m, memory: 128Mi }
          volumeMounts:
            - { name: data, mountPath: /volume }
            - { name: tls, mountPath: /tls, readOnly: true }
      volumes:
        - name: tls
          secret: { secretName: tls, defaultMode: 288 } # 0440
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 1Gi }
