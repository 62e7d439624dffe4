# Roles for kubectl users and GitOps tools. They are aggregated into the built-in roles view, edit and admin.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-viewer
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: 'true'
rules:
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads, agentworkloadschedules]
    verbs: [get, list, watch]
---
# For an environment's `readerGroup`. It isn't aggregated into `view`, so only that group gets it. It includes no Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-reader
rules:
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads, agentworkloadschedules]
    verbs: [get, list, watch]
  - apiGroups: [argoproj.io]
    resources: [workflows]
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [pods]
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [pods/log]
    verbs: [get]
---
# Allows creating, changing and deleting workloads and schedules. Only the backend can write their status.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-launcher
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: 'true'
rules:
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads, agentworkloadschedules]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
