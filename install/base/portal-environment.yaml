# What the portal may do in an environment. Bound per namespace by a RoleBinding of the environment, or everywhere by
# the overlay cluster-wide. Each line is a call of plugins/agent-workloads-backend/src/core/kube.
# Where it is bound per namespace, delete the workloads of a namespace before the namespace: its deletion may take the
# binding first, and then nobody may remove the archive finalizers but an administrator.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-portal-environment
rules:
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads]
    # patch: the archive finalizer. delete: people delete workloads in the portal
    verbs: [get, list, watch, create, patch, delete]
  # People create, change and delete schedules in the portal.
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloadschedules]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads/status, agentworkloadschedules/status]
    verbs: [update]
  # A Workflow blocks the deletion of its workload, which clusters that enforce owner references (OpenShift) ask for.
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads/finalizers]
    verbs: [update]
  # Argo keeps a Workflow's status in the object itself: who resolves gates needs update and patch.
  - apiGroups: [argoproj.io]
    resources: [workflows]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [argoproj.io]
    resources: [workflowtemplates]
    # get: the form that changes a pipeline
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [configmaps]
    resourceNames: [agent-workloads-environment]
    verbs: [list, watch]
  # The files that steps read: the request, and what is approved. The portal can't change them.
  - apiGroups: ['']
    resources: [configmaps]
    # list: finds policies that Kustomize gave another name
    verbs: [get, list, create]
  # People change the policies of pipelines in the portal.
  - apiGroups: ['']
    resources: [configmaps]
    resourceNames: [agent-workloads-policies]
    verbs: [patch]
  # The logs of running steps. Argo stores those of ended steps.
  - apiGroups: ['']
    resources: [pods/log]
    verbs: [get]
  # After a stop, the backend checks that the pods have ended, and deletes the Workflows of those that ignore SIGTERM.
  - apiGroups: ['']
    resources: [pods]
    verbs: [list]
  # Whether the rules close the internet, and still allow the API server.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [list]
  # list: why pods don't start, and what happened in a run
  - apiGroups: ['']
    resources: [events]
    verbs: [get, list, create, update]
---
# Only where config says `clusterTemplates: true`; bound by the overlay cluster-wide.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-portal-cluster-templates
rules:
  - apiGroups: [argoproj.io]
    resources: [clusterworkflowtemplates]
    verbs: [list, watch]
