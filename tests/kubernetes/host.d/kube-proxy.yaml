apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: { kubeconfig: "@state@/kubeconfig" }
mode: nftables
# Answers between two pods of the bridge must pass the host too.
nftables: { masqueradeAll: true }
# Zero leaves the machine's values alone.
conntrack: { maxPerCore: 0, tcpCloseWaitTimeout: 0s, tcpEstablishedTimeout: 0s }
oomScoreAdj: 0
