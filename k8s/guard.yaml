# Stops accidents. Whoever may delete these objects can also annotate them.
# It is applied by itself: a command that deletes the namespaces and claims must not take it along.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: vaultgrid-keys
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector: { matchLabels: { vaultgrid.io/part: silos } }
    resourceRules:
      - { apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [namespaces, persistentvolumeclaims] }
      - { apiGroups: [""], apiVersions: [v1], operations: [DELETE, UPDATE], resources: [secrets] }
  matchConditions:
    - name: holds-a-key
      expression: request.resource.resource == 'namespaces' || oldObject.metadata.name.matches('^(store-node-|sealing-key)')
    - name: loses-it
      expression: request.operation == 'DELETE' || object.?data != oldObject.?data
  validations:
    # A namespace that is being deleted has passed this rule itself.
    - expression: >-
        oldObject.metadata.?annotations[?'vaultgrid.io/destroy'].orValue('') == 'yes'
        || (request.resource.resource != 'namespaces' && namespaceObject.status.phase == 'Terminating')
      reason: Forbidden
      message: this would destroy the keys of a VaultGrid node; if you mean that, first annotate it with vaultgrid.io/destroy=yes
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: vaultgrid-keys
spec:
  policyName: vaultgrid-keys
  validationActions: [Deny]
