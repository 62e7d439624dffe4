# What the backend may do in a namespace that is connected with `readOnly: true`. It can read Workflows and their logs, and
# writes only its own records. It can't create or change Workflows, or read ConfigMaps or Secrets.
# install/connected-read-only.yaml binds this role in one namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-portal-read-only
rules:
  # Each run has an AgentWorkload as its record.
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads]
    verbs: [get, list, watch, create, patch, delete]
  # A schedule from Git or from a writable past can't launch. Its status says so, and its owner can pause or delete it.
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloadschedules]
    verbs: [get, list, watch, update, delete]
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads/status, agentworkloadschedules/status]
    verbs: [update]
  - apiGroups: [argoproj.io]
    resources: [workflows]
    verbs: [get, list, watch]
  - apiGroups: [argoproj.io]
    resources: [workflowtemplates, cronworkflows]
    verbs: [list, watch]
  - apiGroups: ['']
    resources: [pods/log]
    verbs: [get]
  # The backend reads pods and events to explain why a step doesn't start, and writes events about its records.
  - apiGroups: ['']
    resources: [pods]
    verbs: [list]
  - apiGroups: ['']
    resources: [events]
    verbs: [get, list, create, update]
