# Rendered from k8s/chart by `make manifests`.
apiVersion: v1
kind: Service
metadata:
  name: relay
  namespace: vaultgrid-relays
spec:
  type: ClusterIP
  selector: { app.kubernetes.io/name: relay }
  ports:
    # TLS ends at the relay, which knows callers by their certificates. Nothing in front may open the connection.
    - { name: rest, port: 443, targetPort: rest }
