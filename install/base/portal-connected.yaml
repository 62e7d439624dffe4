# What the backend may do in a connected namespace, which has a team's own Argo workflows. It can't read ConfigMaps or
# Secrets, change templates, or delete Workflows. But it can create Workflows, which can mount the namespace's Secrets.
# install/connected-namespace.yaml binds this role in one namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-portal-connected
rules:
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloadschedules]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads/status, agentworkloadschedules/status]
    verbs: [update]
  # A launched Workflow is owned by its workload. Clusters that enforce owner references (OpenShift) require this.
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads/finalizers]
    verbs: [update]
  # The backend creates a Workflow to launch a run. It needs update and patch to record an approval or to stop the run,
  # because Workflows have no status subresource.
  - apiGroups: [argoproj.io]
    resources: [workflows]
    verbs: [get, list, watch, create, update, patch]
  - apiGroups: [argoproj.io]
    resources: [workflowtemplates]
    verbs: [list, watch]
  # With showAllRuns, Backstage lists the CronWorkflows, and tells their owner when one stops working.
  - apiGroups: [argoproj.io]
    resources: [cronworkflows]
    verbs: [list, watch]
  # A run that an operator starts is owned by its CronWorkflow. Clusters that enforce owner references require this.
  - apiGroups: [argoproj.io]
    resources: [cronworkflows/finalizers]
    verbs: [update]
  # Lets Backstage show a step's log for as long as its pod exists.
  - apiGroups: ['']
    resources: [pods/log]
    verbs: [get]
  # After a user stops a run, the backend lists its pods to check that they have ended.
  - apiGroups: ['']
    resources: [pods]
    verbs: [list]
  # list: to explain why pods don't start, and to show a run's events
  - apiGroups: ['']
    resources: [events]
    verbs: [get, list, create, update]
