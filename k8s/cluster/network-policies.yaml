# Nothing reaches these pods, and they reach nothing, but as said below. All silos of a grid are one trust boundary; callers come through relays alone.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: nothing
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: silos
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: vault-node
  policyTypes: [Ingress, Egress]
  ingress:
    # The grid's silos, in whatever namespace their cluster is.
    - from:
        - namespaceSelector:
            matchLabels: { vaultgrid.io/part: silos }
          podSelector:
            matchLabels: { vaultgrid.io/part: silo }
      ports:
        - { protocol: TCP, port: 11111 }
        - { protocol: TCP, port: 30000 }
    # Relays come to the gateway, not to the silos' own port.
    - from:
        - namespaceSelector:
            matchLabels: { vaultgrid.io/part: relays }
          podSelector:
            matchLabels: { vaultgrid.io/part: relay }
      ports:
        - { protocol: TCP, port: 30000 }
    # Whoever watches fetches metrics and nothing else.
    - from:
        - namespaceSelector:
            matchLabels: { vaultgrid.io/part: monitoring }
      ports:
        - { protocol: TCP, port: 9464 }
  egress:
    - to:
        - namespaceSelector:
            matchLabels: { vaultgrid.io/part: silos }
          podSelector:
            matchLabels: { vaultgrid.io/part: silo }
      ports:
        - { protocol: TCP, port: 11111 }
        - { protocol: TCP, port: 30000 }
    - to:
        - namespaceSelector:
            matchLabels: { vaultgrid.io/part: database }
      ports:
        - { protocol: TCP, port: 5432 }
    # The wallet's nodes: of EVM chains, and of Bitcoin.
    - to:
        - namespaceSelector:
            matchLabels: { vaultgrid.io/part: chains }
      ports:
        - { protocol: TCP, port: 8545 }
        - { protocol: TCP, port: 8332 }
    - to:
        - namespaceSelector:
            matchLabels: { vaultgrid.io/part: monitoring }
      ports:
        - { protocol: TCP, port: 4318 }
    - to:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: kube-system }
      ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
