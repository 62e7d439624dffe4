# The backend's permissions in an environment. Each environment binds this role in its own namespace, or the overlay
# cluster-wide binds it everywhere.
# With a binding per namespace, delete the workloads before you delete their namespace. Otherwise, the binding may be
# deleted first, and an administrator must remove the workloads' archive finalizers by hand.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-portal-environment
rules:
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads]
    # patch: to manage the archive finalizer. delete: for users who delete workloads in Backstage
    verbs: [get, list, watch, create, patch, delete]
  # Users create, change and delete schedules in Backstage.
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloadschedules]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads/status, agentworkloadschedules/status]
    verbs: [update]
  # A Workflow is owned by its workload. Clusters that enforce owner references (OpenShift) require this.
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads/finalizers]
    verbs: [update]
  # Ending a gate needs update and patch, because a Workflow has no status subresource.
  - apiGroups: [argoproj.io]
    resources: [workflows]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [argoproj.io]
    resources: [workflowtemplates]
    # get: to fill in the form that changes a pipeline
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [configmaps]
    resourceNames: [agent-workloads-environment]
    verbs: [list, watch]
  # The backend passes the request and the approved actions to steps in ConfigMaps, which it can't change later.
  - apiGroups: ['']
    resources: [configmaps]
    # list: to find policy ConfigMaps that Kustomize has renamed
    verbs: [get, list, create]
  # Users edit the policies of pipelines in Backstage.
  - apiGroups: ['']
    resources: [configmaps]
    resourceNames: [agent-workloads-policies]
    verbs: [patch]
  # To show the logs of running steps. Argo archives those of finished steps.
  - apiGroups: ['']
    resources: [pods/log]
    verbs: [get]
  # After a stop, the backend checks that the pods have ended, and deletes the Workflows of those that ignore SIGTERM.
  - apiGroups: ['']
    resources: [pods]
    verbs: [list]
  # To check that the NetworkPolicies block the internet and still allow the API server.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [list]
  # list: to explain why pods don't start, and to show a run's events
  - apiGroups: ['']
    resources: [events]
    verbs: [get, list, create, update]
---
# Needed only with `agentWorkloads.clusterTemplates: true`. The overlay cluster-wide binds it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-portal-cluster-templates
rules:
  - apiGroups: [argoproj.io]
    resources: [clusterworkflowtemplates]
    verbs: [list, watch]
