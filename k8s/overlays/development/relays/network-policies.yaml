# Rendered from k8s/chart by `make manifests`.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: nothing
  namespace: vaultgrid-relays
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: relay
  namespace: vaultgrid-relays
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: relay }
  policyTypes: [Ingress, Egress]
  ingress:
    # From anywhere: mutual TLS says who calls.
    - ports: [{ protocol: TCP, port: 8443 }]
    - from: [{ namespaceSelector: { matchLabels: { vaultgrid.io/part: monitoring } } }]
      ports: [{ protocol: TCP, port: 9464 }]
  egress:
    - to: [{ namespaceSelector: { matchLabels: { vaultgrid.io/part: silos } }, podSelector: { matchLabels: { vaultgrid.io/part: silo } } }]
      ports: [{ protocol: TCP, port: 30000 }]
    - to:
        - { namespaceSelector: { matchLabels: { vaultgrid.io/part: database } } }
      ports: [{ protocol: TCP, port: 5432 }]
    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
      ports: [{ protocol: UDP, port: 53 }, { protocol: TCP, port: 53 }]
    - to: [{ namespaceSelector: { matchLabels: { vaultgrid.io/part: monitoring } } }]
      ports: [{ protocol: TCP, port: 4318 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: updater
  namespace: vaultgrid-relays
spec:
  podSelector:
    matchLabels: { vaultgrid.io/part: updater }
  policyTypes: [Egress]
  egress:
    # The API server, which no selector can name.
    - ports: [{ protocol: TCP, port: 443 }, { protocol: TCP, port: 6443 }, { protocol: TCP, port: 8443 }]
