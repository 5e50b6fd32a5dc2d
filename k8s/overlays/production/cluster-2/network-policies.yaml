# Rendered from k8s/chart by `make manifests`.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: nothing
  namespace: vaultgrid-cluster-2
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
# All silos of a grid are one trust boundary. Only relays and named grain clients reach the gateway.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: silos
  namespace: vaultgrid-cluster-2
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: vault-node }
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{ namespaceSelector: { matchLabels: { vaultgrid.io/part: silos } }, podSelector: { matchLabels: { vaultgrid.io/part: silo } } }]
      ports: [{ protocol: TCP, port: 11111 }, { protocol: TCP, port: 30000 }]
    - from: [{ namespaceSelector: { matchLabels: { vaultgrid.io/part: relays } }, podSelector: { matchLabels: { vaultgrid.io/part: relay } } }]
      ports: [{ protocol: TCP, port: 30000 }]
    - from: [{ namespaceSelector: { matchLabels: { vaultgrid.io/part: monitoring } } }]
      ports: [{ protocol: TCP, port: 9464 }]
  egress:
    - to: [{ namespaceSelector: { matchLabels: { vaultgrid.io/part: silos } }, podSelector: { matchLabels: { vaultgrid.io/part: silo } } }]
      ports: [{ protocol: TCP, port: 11111 }, { protocol: TCP, port: 30000 }]
    # The wallet's nodes: of EVM chains, and of Bitcoin.
    - to: [{ namespaceSelector: { matchLabels: { vaultgrid.io/part: chains } } }]
      ports: [{ protocol: TCP, port: 8545 }, { protocol: TCP, port: 8332 }]
    - to:
        - { namespaceSelector: { matchLabels: { vaultgrid.io/part: database } } }
      ports: [{ protocol: TCP, port: 5432 }]
    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
      ports: [{ protocol: UDP, port: 53 }, { protocol: TCP, port: 53 }]
    - to: [{ namespaceSelector: { matchLabels: { vaultgrid.io/part: monitoring } } }]
      ports: [{ protocol: TCP, port: 4318 }]
