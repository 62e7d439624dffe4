# A minimal environment (a namespace that Backstage runs workloads in) for approval requests. It allows no pods, so its
# pipelines can only consist of a gate: an Argo suspend step that waits for a decision.
apiVersion: v1
kind: Namespace
metadata:
  name: agent-workloads-approvals
  labels:
    agent-workloads.io/environment: 'true'
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: agent-workloads-environment
  annotations:
    agent-workloads.io/title: Approvals
    agent-workloads.io/owner: '' # Without a group here, it belongs to the administrators.
---
# Forbids all pods, because this namespace has no NetworkPolicies to restrict them. Approval requests need no pods.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: no-pods
spec:
  hard:
    pods: '0'
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: agent-workloads-portal
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: agent-workloads-portal-environment
subjects:
  - kind: ServiceAccount
    name: agent-workloads-portal
    namespace: agent-workloads-system
