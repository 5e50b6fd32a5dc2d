# Production values. k8s/README.md explains how to install; values.schema.json refuses unknown names.

# `workloads` is the release. `kept` is what outlives it: namespaces and claims. Apply that with kubectl.
# `load-test` is one run of the load harness, applied with kubectl too, so that no upgrade repeats it.
part: workloads

clusters: 3
nodesPerCluster: 3
# The clusters are numbered from here. No two sites have a number in common.
firstCluster: 1

# separate:    no two nodes of the grid share a host, so no host holds two shares of any key.
# per-cluster: no two nodes of one cluster do. A key that is dealt or shared across clusters may have a threshold on one host.
# shared:      nodes share hosts where they must. For development only.
hosts: separate

images:
  # Where k8s/images/build put them, such as registry.example/vaultgrid. Whoever controls these names gets the keys, so there is no default.
  registry: ""
  # The chart's appVersion, unless given.
  tag: ""
  # By program (enclave, silo, relay, cli, exchange): sha256:…
  digests: {}
  pullPolicy: IfNotPresent
  pullSecrets: []

database:
  host: postgres.database.svc
  port: 5432
  name: vaultgrid
  siloRole: vaultgrid
  relayRole: vaultgrid_relay
  # The server's max_connections. The pools are sized to fit.
  maxConnections: 100
  # The addresses of a server outside Kubernetes. One inside needs a namespace labelled vaultgrid.io/part: database.
  cidrs: []

# Each node's volume. Its ledgers grow with every payment and sweep, and are never trimmed.
store:
  # Set this for a new installation: the claims then last for so many `years`. 10000 gives 23Gi.
  paymentsPerDay: 0
  years: 3
  # The claims' size, in place of the calculation.
  size: ""
  # Without either, claims keep the size that they always had, since not every storage class can grow one.
  # For a new installation, `grid init` empties this, which means 10000 payments a day.
  defaultSize: 1Gi
  # The cluster's default class, unless given.
  storageClass: ""

enclave:
  # software, pkcs11 or tpm. A store keeps the adapter that created it.
  adapter: software
  software:
    # A Secret with the keys of all nodes, as 0.2.0 had. A node uses it only while it has no Secret of its own.
    formerSecret: ""
  pkcs11:
    module: ""
    token: ""
    # For a network HSM: [{ cidr: 10.0.8.0/28, port: 1792 }]
    endpoints: []
  tpm:
    tcti: device:/dev/tpmrm0
    pcrs: "0,2,7"
    # The resource under which a device plugin offers the TPM, and the group that may open the device.
    resource: ""
    group: 0
  # Below the kubelet's seccomp directory. Empty means the runtime's default profile.
  seccompProfile: vaultgrid/enclave.json
  auditLimit: 512
  # A new node joins only a cluster whose membership names its device key. Turn it off to join one that isn't pinned yet.
  requireNamedDevice: true
  # For an HSM's library.
  extraArgs: []
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []
  resources:
    requests: { cpu: 250m, memory: 256Mi }
    limits: { memory: 512Mi }

silo:
  # Merged into the section VaultGrid of its settings, such as { Chains: … }. Put no secret here.
  settings: {}
  # The CAs of the webhooks' receivers as PEM, in place of the system's.
  webhookAuthorities: ""
  resources:
    requests: { cpu: 250m, memory: 256Mi }
    limits: { memory: 1Gi }

# For the pods of all nodes.
node:
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""

# What differs for one node, such as "1/2": { nodeSelector: { kubernetes.io/hostname: b }, enclave: { pkcs11: { token: b } } }
nodes: {}

relay:
  replicas: 3
  # Merged into the section VaultGrid of its settings.
  settings: {}
  resources:
    requests: { cpu: 250m, memory: 192Mi }
    limits: { memory: 512Mi }
  nodeSelector: {}
  tolerations: []
  # TLS must reach the relay unopened: it knows callers by their certificates.
  service:
    type: ClusterIP
    annotations: {}
    loadBalancerSourceRanges: []
  # A TLSRoute of the Gateway API, for listeners in the mode Passthrough.
  route:
    parentRefs: []
    hostnames: []

# Other grids that hold shares of keys together with this one: docs/more/sites.md. Silos call them with the Secret site-tls.
# [{ name: south, clusters: [4], address: "https://south.example:8443", relays: ["vaultgrid://relay/south"], cidrs: [192.0.2.0/28] }]
sites: []

# The sample backend of samples/VaultGrid.Exchange/README.md.
exchange:
  enabled: false
  # Merged into its settings, such as { Exchange: { Accounts: … } }. Put no secret here.
  settings: {}
  ledgerSize: 1Gi
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 512Mi }

# A platform for isolated nodes: silo-config/services.md.
platform:
  enabled: false
  # What users call it, and the host:port at which devices and nodes reach it. Both are on its card.
  name: ""
  address: ""
  # The cards of its nodes, by name: --set-file platform.nodes.alps=node.card
  nodes: {}
  # The rest of platform.json, such as { Prices: { Request: 0.01 } }. Put no secret here.
  settings: {}
  size: 1Gi
  service: { type: ClusterIP, annotations: {}, loadBalancerSourceRanges: [] }
  # More egress rules, such as to blockchain nodes outside Kubernetes.
  egress: []
  # Opening its key takes 256 MiB, at the start and for each invitation.
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 768Mi }

# The key manager of a device registry: silo-config/services.md.
dpk:
  enabled: false
  # The key that owns the registry.
  cluster: 1
  key: dpk
  # More options of `vaultgrid dpk manage`, such as [--fee=0.02].
  extraArgs: []
  size: 64Mi
  service: { type: ClusterIP, annotations: {}, loadBalancerSourceRanges: [] }
  # More egress rules: to blockchain nodes outside Kubernetes, and to port 80 of devices that prove their address with a file.
  egress: []
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 512Mi }

# Your backend with `vaultgrid agent --wallet` as its sidecar, at 127.0.0.1:8560: docs/more/agent.md.
backend:
  enabled: false
  # The order by which each account is swept, such as { exchange: { gasAccount: gas } }.
  sweeps: {}
  # Your containers, which mount the volume agent-token, and their other volumes. Without any, the agent only sweeps.
  containers: []
  volumes: []
  # Network rules for them. The agent reaches the relays.
  ingress: []
  egress: []
  # The agent's claim, for its pins, and its resources.
  size: 64Mi
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 512Mi }

# `vaultgrid screener`, with its client's files in the Secret `screener`: docs/build/screening.md.
screener:
  enabled: false
  # Such as [1/exchange].
  keys: []
  # The source of the volume `lists`, such as { persistentVolumeClaim: { claimName: lists } }, and the files in it.
  volume: {}
  lists: [SDN.XML]
  maxAge: 7d
  # It fetches nothing. Containers of yours that download into that volume, and network rules for them.
  containers: []
  egress: []
  # The claim for its state, and its resources.
  size: 1Gi
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 1Gi }

# The Job of part=load-test, with its client's files in the Secret `load-test`: docs/operate/load-test.md.
loadTest:
  # The options of vaultgrid-load, such as [--mix=pay=1, --from=hot, --to=0x…, --rate=20].
  args: []
  # Call the grains and no relay. The Job then needs the relays' Secret `database`, and a place in networkPolicy.grainClients.
  grains: false
  # The Job ends after so many seconds, whatever its options say.
  deadline: 7200
  resources:
    requests: { cpu: "1", memory: 256Mi }
    limits: { memory: 1Gi }

monitoring:
  # A PodMonitor and the alert rules, for the Prometheus Operator.
  enabled: false
  # The labels by which your Prometheus selects them.
  labels: {}
  # An OTLP collector, such as http://collector.monitoring.svc:4318
  collector: ""

networkPolicy:
  # More egress rules for silos, such as to blockchain nodes outside Kubernetes.
  siloEgress: []
  # The pods that may reach the silos' gateways, which authenticate nobody: [{ namespace: ledger, podLabels: { app: payer } }]
  grainClients: []
