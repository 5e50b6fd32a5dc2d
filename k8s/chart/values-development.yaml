# One cluster and one relay on one host, with the images that this host has. Never for real keys.
clusters: 1
hosts: shared
images:
  registry: vaultgrid
  pullPolicy: Never
enclave:
  # The enclave still installs its own filter.
  seccompProfile: ""
  resources:
    requests: { cpu: 50m }
silo:
  resources:
    requests: { cpu: 100m }
relay:
  replicas: 1
  resources:
    requests: { cpu: 50m }
