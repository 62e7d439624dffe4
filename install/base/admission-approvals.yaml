# The steps after an approval gate run the actions that are listed in a ConfigMap, so only the Backstage backend may
# create that ConfigMap. Updates need no rule, because the backend makes it immutable.
# This policy applies only in namespaces with the label agent-workloads.io/environment.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: agent-workloads-approvals
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels:
        agent-workloads.io/environment: 'true'
    resourceRules:
      - apiGroups: ['']
        apiVersions: [v1]
        operations: [CREATE]
        resources: [configmaps]
  matchConditions:
    - name: approval
      expression: object.metadata.name.matches('-approved(-[-a-z0-9]+)?$')
  variables:
    - name: portal
      expression: request.userInfo.username in ['system:serviceaccount:agent-workloads-system:agent-workloads-portal']
  validations:
    - expression: variables.portal
      reason: Forbidden
      messageExpression: >-
        'only the portal says what is approved, not ' + request.userInfo.username + '; use another name for the ConfigMap'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: agent-workloads-approvals
spec:
  policyName: agent-workloads-approvals
  validationActions: [Deny]
