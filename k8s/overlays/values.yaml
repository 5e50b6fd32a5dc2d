# What the overlays have had since 0.2.0, beyond the chart's defaults. `make manifests` renders them with these values.
enclave:
  requireNamedDevice: false
  software:
    formerSecret: sealing-keys
silo:
  settings:
    Chains:
      ethereum:
        ChainId: 1
        Nodes:
          - Url: http://geth.chains.svc:8545
          - Url: http://nethermind.chains.svc:8545
          - Url: http://reth.chains.svc:8545
monitoring:
  collector: http://collector.monitoring.svc:4318
