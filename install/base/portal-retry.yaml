# Optional. A retry runs a failed step again in a pod of the same name, so the backend must first delete the old one.
# install/connected-retry.yaml binds this role in one connected namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-portal-retry
rules:
  - apiGroups: ['']
    resources: [pods]
    # Kubernetes has no verb delete-finished. It tells the policy below whom to restrict.
    verbs: [delete, delete-finished]
---
# RBAC can't tell those pods from a team's services, so this policy does, for any account that has the role above.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: agent-workloads-retry
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: ['']
        apiVersions: [v1]
        operations: [DELETE]
        resources: [pods]
  matchConditions:
    # A wildcard grants both verbs, so administrators are left alone.
    - name: retry-role
      expression: >-
        !request.userInfo.username.startsWith('system:node:') &&
        authorizer.requestResource.check('delete-finished').allowed() &&
        !authorizer.requestResource.check('delete-unfinished').allowed()
  variables:
    # Unused. It is here because overlays replace the first variable of every policy.
    - name: portal
      expression: request.userInfo.username in ['system:serviceaccount:agent-workloads-system:agent-workloads-portal']
  validations:
    - expression: >-
        has(oldObject.metadata.ownerReferences) && oldObject.metadata.ownerReferences.exists(owner,
        owner.kind == 'Workflow' && owner.apiVersion.startsWith('argoproj.io/'))
      reason: Forbidden
      message: the portal deletes only the pods of Argo Workflows
    - expression: has(oldObject.status.phase) && oldObject.status.phase in ['Succeeded', 'Failed']
      reason: Forbidden
      message: the portal deletes only pods that have ended
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: agent-workloads-retry
spec:
  policyName: agent-workloads-retry
  validationActions: [Deny]
