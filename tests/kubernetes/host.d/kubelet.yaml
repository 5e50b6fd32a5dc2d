apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  x509: { clientCAFile: "@state@/host.pem" }
  webhook: { enabled: false }
authorization: { mode: AlwaysAllow }
clusterDomain: cluster.local
clusterDNS: ["@address@"]
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
failCgroupV1: false
failSwapOn: false
# It leaves the machine's settings, limits and files alone.
protectKernelDefaults: true
makeIPTablesUtilChains: false
maxOpenFiles: @files@
oomScoreAdj: 0
volumePluginDir: /var/lib/kubelet/plugins-of-volumes
# A full disk is the machine's business, and no image could be pulled again.
evictionHard: { memory.available: 10Mi }
imageGCHighThresholdPercent: 100
