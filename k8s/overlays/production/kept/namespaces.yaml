# Rendered from k8s/chart by `make manifests`.
apiVersion: v1
kind: Namespace
metadata:
  name: vaultgrid-relays
  labels:
    vaultgrid.io/part: relays
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
---
apiVersion: v1
kind: Namespace
metadata:
  name: vaultgrid-cluster-1
  labels:
    vaultgrid.io/part: silos
    vaultgrid.io/cluster: "1"
    vaultgrid.io/hosts: separate
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
---
apiVersion: v1
kind: Namespace
metadata:
  name: vaultgrid-cluster-2
  labels:
    vaultgrid.io/part: silos
    vaultgrid.io/cluster: "2"
    vaultgrid.io/hosts: separate
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
---
apiVersion: v1
kind: Namespace
metadata:
  name: vaultgrid-cluster-3
  labels:
    vaultgrid.io/part: silos
    vaultgrid.io/cluster: "3"
    vaultgrid.io/hosts: separate
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: store-node-1
  namespace: vaultgrid-cluster-1
spec:
  accessModes: [ReadWriteOncePod]
  resources:
    requests: { storage: 23Gi }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: store-node-2
  namespace: vaultgrid-cluster-1
spec:
  accessModes: [ReadWriteOncePod]
  resources:
    requests: { storage: 23Gi }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: store-node-3
  namespace: vaultgrid-cluster-1
spec:
  accessModes: [ReadWriteOncePod]
  resources:
    requests: { storage: 23Gi }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: store-node-1
  namespace: vaultgrid-cluster-2
spec:
  accessModes: [ReadWriteOncePod]
  resources:
    requests: { storage: 23Gi }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: store-node-2
  namespace: vaultgrid-cluster-2
spec:
  accessModes: [ReadWriteOncePod]
  resources:
    requests: { storage: 23Gi }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: store-node-3
  namespace: vaultgrid-cluster-2
spec:
  accessModes: [ReadWriteOncePod]
  resources:
    requests: { storage: 23Gi }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: store-node-1
  namespace: vaultgrid-cluster-3
spec:
  accessModes: [ReadWriteOncePod]
  resources:
    requests: { storage: 23Gi }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: store-node-2
  namespace: vaultgrid-cluster-3
spec:
  accessModes: [ReadWriteOncePod]
  resources:
    requests: { storage: 23Gi }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: store-node-3
  namespace: vaultgrid-cluster-3
spec:
  accessModes: [ReadWriteOncePod]
  resources:
    requests: { storage: 23Gi }
