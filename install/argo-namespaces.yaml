# Optional. Lets the provisioner of install/base create namespaces for the "Argo namespace" form. It can write in one
# only while that has the label agent-workloads.io/being-created, which it can set only when it creates the namespace.
# Guide: docs/how-to/create-argo-namespaces.md.
#   kubectl apply -f argo-namespaces.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: agent-workloads-argo-namespaces
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: ['*']
        apiVersions: ['*']
        operations: [CREATE, UPDATE, DELETE]
        resources: ['*/*']
  matchConditions:
    - name: provisioner
      expression: request.userInfo.username in ['system:serviceaccount:agent-workloads-system:agent-workloads-provisioner']
  variables:
    # Unused. It is here because overlays replace the first variable of every policy.
    - name: portal
      expression: request.userInfo.username in ['system:serviceaccount:agent-workloads-system:agent-workloads-portal']
    - name: portalUser
      expression: "'system:serviceaccount:agent-workloads-system:agent-workloads-portal'"
    - name: label
      expression: "'agent-workloads.io/being-created'"
    - name: environment
      expression: "'agent-workloads.io/environment'"
    - name: ownRole
      expression: "'agent-workloads-provisioner-new-namespace'"
    - name: isNamespace
      expression: request.resource.group == '' && request.resource.resource == 'namespaces'
    - name: isBinding
      expression: request.resource.group == 'rbac.authorization.k8s.io' && request.resource.resource == 'rolebindings'
    # The namespace that the request is about, as it was before.
    - name: target
      expression: >-
        !variables.isNamespace ? dyn(namespaceObject) : oldObject != null ? dyn(oldObject) : dyn(object)
    # Everywhere else, the policy agent-workloads-provisioner allows only environments.
    - name: isBeingCreated
      expression: >-
        variables.target != null && variables.target.metadata.?labels[?variables.label].orValue('') == 'true' &&
        !variables.target.metadata.?labels[?variables.environment].hasValue()
    # The subjects of a RoleBinding as Kubernetes user names. A Group becomes an empty string.
    - name: boundUsers
      expression: >-
        object.subjects.map(s, s.kind == 'ServiceAccount' ?
        'system:serviceaccount:' + s.?namespace.orValue(request.namespace) + ':' + s.name :
        s.kind == 'User' ? string(s.name) : '')
  validations:
    - expression: >-
        variables.isBeingCreated || object == null ||
        (variables.isNamespace ? !object.metadata.?labels[?variables.label].hasValue() :
        !variables.isBinding || object.roleRef.name != variables.ownRole)
      reason: Forbidden
      message: the provisioner uses the label and the role for new namespaces only in a namespace that it is creating
    - expression: >-
        !variables.isBeingCreated || !variables.isNamespace ||
        (object != null && !object.metadata.?labels[?variables.environment].hasValue() &&
        object.metadata.?labels[?'pod-security.kubernetes.io/enforce'].orValue('') == 'baseline')
      reason: Forbidden
      message: an Argo namespace has the Pod Security level baseline, is no environment, and isn't deleted by the provisioner
    - expression: >-
        !variables.isBeingCreated || variables.isNamespace || variables.isBinding ||
        (request.resource.group == 'argoproj.io' && request.resource.resource == 'workflowtemplates')
      reason: Forbidden
      message: in a new Argo namespace, the provisioner writes only RoleBindings and WorkflowTemplates
    # No binding may leave the provisioner a permission once it has removed its own.
    - expression: >-
        !variables.isBeingCreated || !variables.isBinding || object == null || !has(object.subjects) ||
        (object.roleRef.kind == 'ClusterRole' && (object.roleRef.name == 'edit' ?
        object.subjects.all(s, s.kind == 'Group' && !s.name.startsWith('system:') && !(s.name in request.userInfo.groups)) :
        object.roleRef.name == 'agent-workloads-argo-pods' ?
        object.subjects.all(s, s.kind == 'Group' && s.name == 'system:serviceaccounts:' + request.namespace) :
        variables.boundUsers.all(user,
        object.roleRef.name == variables.ownRole ? user == request.userInfo.username :
        object.roleRef.name in ['agent-workloads-portal-connected', 'agent-workloads-portal-retry'] ?
        user == variables.portalUser :
        object.roleRef.name == 'agent-workloads-argo-http' ?
        user == 'system:serviceaccount:' + request.namespace + ':argo-http' :
        object.roleRef.name == 'agent-workloads-workflow' &&
        user == 'system:serviceaccount:' + request.namespace + ':default')))
      reason: Forbidden
      message: >-
        in a new Argo namespace, the provisioner binds only the portal's roles to the portal, Argo's to their service
        accounts in that namespace, edit to a team's group, and its own to itself
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: agent-workloads-argo-namespaces
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  policyName: agent-workloads-argo-namespaces
  validationActions: [Deny]
---
# The provisioner binds this role to itself in the new namespace, and deletes that binding before it finishes. It reads
# nothing, so a binding that a crash leaves behind reveals nothing.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-provisioner-new-namespace
  labels:
    app.kubernetes.io/part-of: agent-workloads
rules:
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames:
      - agent-workloads-argo-http
      - agent-workloads-argo-pods
      - agent-workloads-portal-connected
      - agent-workloads-portal-retry
      - edit
    verbs: [bind]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    resourceNames: [agent-workloads-provisioner-new-namespace, team]
    verbs: [delete]
  - apiGroups: [argoproj.io]
    resources: [workflowtemplates]
    verbs: [create, patch]
---
# The only permissions that this file grants cluster-wide.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-argo-namespaces
  labels:
    app.kubernetes.io/part-of: agent-workloads
rules:
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: [agent-workloads-provisioner-new-namespace]
    verbs: [bind]
  # Lets Backstage warn if these roles aren't installed.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: [agent-workloads-argo-http, agent-workloads-argo-pods]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: agent-workloads-argo-namespaces
  labels:
    app.kubernetes.io/part-of: agent-workloads
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: agent-workloads-argo-namespaces
subjects:
  # With cloud identities, add this file to the overlay that uses ./identities.
  - kind: ServiceAccount
    name: agent-workloads-provisioner
    namespace: agent-workloads-system
