# Rendered from k8s/chart by `make manifests`.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: updater
  namespace: vaultgrid-relays
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: updater
  namespace: vaultgrid-relays
rules:
  # Not by name: kustomize would take `relay` for the ConfigMap, and rename it.
  - { apiGroups: [apps], resources: [deployments], verbs: [get, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: updater
  namespace: vaultgrid-relays
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: updater }
subjects: [{ kind: ServiceAccount, name: updater, namespace: vaultgrid-relays }]
---
# RBAC can't limit a patch to one field. Without this, the updater's host could put its own program into every enclave's container.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: vaultgrid-updater
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - { apiGroups: ["", apps], apiVersions: [v1], operations: [UPDATE], resources: [pods, deployments] }
  matchConditions:
    - name: by-the-updater
      expression: request.userInfo.username == 'system:serviceaccount:vaultgrid-relays:updater'
  validations:
    - expression: object.metadata.?labels == oldObject.metadata.?labels && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
      message: the updater may not change labels or owners
    - expression: >-
        request.resource.resource != 'pods'
        || (object.spec.containers.filter(c, c.name != 'silo') == oldObject.spec.containers.filter(c, c.name != 'silo')
        && object.spec.?initContainers == oldObject.spec.?initContainers
        && object.spec.?activeDeadlineSeconds == oldObject.spec.?activeDeadlineSeconds)
      message: in a pod, the updater may change only the silo's image
    - expression: >-
        request.resource.resource != 'deployments'
        || (object.spec.template == oldObject.spec.template && object.spec.replicas == oldObject.spec.replicas)
      message: the updater may only resume the relays' rollout
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: vaultgrid-updater
spec:
  policyName: vaultgrid-updater
  validationActions: [Deny]
