# What the backend may do in a connected namespace, which has a team's own Argo workflows. It can't read ConfigMaps or
# Secrets, change templates, or delete Workflows, and can only suspend and resume CronWorkflows. But it can create
# Workflows, which can mount the namespace's Secrets.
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
  # Operators suspend and resume them. Kubernetes has no verb patch-suspend. It tells the policy below whom to restrict,
  # so never grant patch without that verb and that policy.
  - apiGroups: [argoproj.io]
    resources: [cronworkflows]
    verbs: [patch, patch-suspend]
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
---
# RBAC can't limit a patch to one field, so this policy does, for any account that has the role above.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: agent-workloads-suspend
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [argoproj.io]
        apiVersions: ['*']
        operations: [UPDATE]
        resources: [cronworkflows]
  matchConditions:
    # Whoever may also update a CronWorkflow has another role for that, as Argo and administrators do.
    - name: connected-role
      expression: >-
        authorizer.requestResource.check('patch-suspend').allowed() &&
        !authorizer.requestResource.check('update').allowed()
  variables:
    # Unused. It is here because overlays replace the first variable of every policy.
    - name: portal
      expression: request.userInfo.username in ['system:serviceaccount:agent-workloads-system:agent-workloads-portal']
    # Each part of the object, with the keys in it that may differ. The API server writes those of the metadata.
    - name: parts
      expression: >-
        [[dyn(oldObject), dyn(object), dyn(['metadata', 'spec'])],
        [dyn(oldObject.metadata), dyn(object.metadata), dyn(['generation', 'managedFields', 'resourceVersion'])],
        [dyn(oldObject.spec), dyn(object.spec), dyn(['suspend'])]]
  validations:
    - expression: >-
        variables.parts.all(part,
        part[0].all(key, key in part[2] || key in part[1]) &&
        part[1].all(key, key in part[2] || (key in part[0] && part[0][key] == part[1][key])))
      reason: Forbidden
      message: the portal changes only spec.suspend of a CronWorkflow
    # Argo's minimal CRDs accept any type.
    - expression: '!has(object.spec.suspend) || type(object.spec.suspend) == bool'
      reason: Invalid
      message: spec.suspend must be true or false
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: agent-workloads-suspend
spec:
  policyName: agent-workloads-suspend
  validationActions: [Deny]
