# The first variable of each policy, `portal`, is true for requests from the backend's service account. To use another
# account, patch it in all policies, as ../identities does. It isn't a ConfigMap parameter, because the API server (as of
# 1.34) loses those when a policy is reinstalled, and then refuses all matching requests until it restarts.
#
# Only the backend may record decisions. RBAC alone isn't enough, because an administrator's wildcard covers
# `agentworkloads/status`, and RBAC can't protect individual annotations.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: agent-workloads-status
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [agent-workloads.io]
        apiVersions: ['*']
        operations: [CREATE, UPDATE]
        resources: [agentworkloads/status, agentworkloadschedules/status]
  variables:
    - name: portal
      expression: request.userInfo.username in ['system:serviceaccount:agent-workloads-system:agent-workloads-portal']
  validations:
    - expression: variables.portal
      reason: Forbidden
      messageExpression: >-
        'only the portal writes the status of a workload, not ' + request.userInfo.username
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: agent-workloads-status
spec:
  policyName: agent-workloads-status
  validationActions: [Deny]
---
# Only the backend may record who launched a workload. This doesn't affect workloads that are applied without the
# annotation, garbage collection, or the removal of finalizers.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: agent-workloads-requester
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [agent-workloads.io]
        apiVersions: ['*']
        operations: [CREATE, UPDATE]
        resources: [agentworkloads, agentworkloadschedules]
  variables:
    - name: portal
      expression: request.userInfo.username in ['system:serviceaccount:agent-workloads-system:agent-workloads-portal']
    - name: key
      expression: "'agent-workloads.io/requested-by'"
    - name: before
      expression: 'oldObject == null ? optional.none() : oldObject.metadata.?annotations[?variables.key]'
    - name: after
      expression: object.metadata.?annotations[?variables.key]
  validations:
    - expression: >-
        variables.before == variables.after ||
        variables.portal
      reason: Forbidden
      messageExpression: >-
        'only the portal says who launched a workload: leave the annotation ' + variables.key + ' as it is' +
        (oldObject == null ? ', i.e. out of a new one' : '')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: agent-workloads-requester
spec:
  policyName: agent-workloads-requester
  validationActions: [Deny]
---
# Warns whoever applies a workload in a namespace without the label agent-workloads.io/environment, where the backend
# would silently ignore it. It is only a warning, because the backend's config can also list namespaces by name.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: agent-workloads-place
spec:
  failurePolicy: Ignore
  matchConstraints:
    namespaceSelector:
      matchExpressions:
        - key: agent-workloads.io/environment
          operator: NotIn
          values: ['true']
    resourceRules:
      - apiGroups: [agent-workloads.io]
        apiVersions: ['*']
        operations: [CREATE, UPDATE]
        resources: [agentworkloads, agentworkloadschedules]
  variables:
    - name: portal
      expression: request.userInfo.username in ['system:serviceaccount:agent-workloads-system:agent-workloads-portal']
  validations:
    - expression: variables.portal
      messageExpression: >-
        'if nothing starts, no portal looks at the namespace ' + request.namespace + ': apply this in the namespace of
        an environment, or in a connected one'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: agent-workloads-place
spec:
  policyName: agent-workloads-place
  validationActions: [Warn]
