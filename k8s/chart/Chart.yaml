apiVersion: v2
name: vaultgrid
description: A self-hosted virtual, distributed HSM for custody
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.30.0-0"
