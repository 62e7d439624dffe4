# The provisioner is the service account that creates and deletes environments on behalf of Backstage users
# (agentWorkloads.clusters[].provisioner). It is separate from the controller's account, so that neither has both roles.
# Cluster-wide, it can manage Namespaces, bind this folder's roles in them, and list StorageClasses and PersistentVolumes.
# It gets its other permissions from each environment's binding of `agent-workloads-provisioner-environment`. RBAC can't
# distinguish environments from other namespaces, so the admission policy below does that.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: agent-workloads-provisioner
  namespace: agent-workloads-system
# No pod runs as this account. The backend gets its token from a Secret: docs/how-to/add-agents.md.
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-provisioner
rules:
  - apiGroups: ['']
    resources: [namespaces]
    verbs: [get, create, patch, delete]
  # In a namespace that it has just created, the provisioner has no permissions yet, so it first binds its own role
  # there.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    verbs: [get, create, patch]
  # get: lets Backstage report which of the ClusterRoles below aren't installed.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames:
      - agent-workloads-launcher
      - agent-workloads-portal-environment
      - agent-workloads-portal-object-store
      - agent-workloads-provisioner-environment
      - agent-workloads-reader
      - agent-workloads-viewer
      - agent-workloads-workflow
    verbs: [bind, get]
  # Checks that volumes will get a StorageClass, because a StatefulSet can't be given one later.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [list]
  # If no StorageClass fits, the backend looks for pre-created PersistentVolumes before it reports a storage problem.
  - apiGroups: ['']
    resources: [persistentvolumes]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: agent-workloads-provisioner
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: agent-workloads-provisioner
subjects:
  - kind: ServiceAccount
    name: agent-workloads-provisioner
    namespace: agent-workloads-system
---
# The provisioner's permissions in an environment. It needs create and patch for server-side apply, and list and delete to
# prune objects and to preview a deletion. It reads Secrets so that it can keep their existing values.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-provisioner-environment
rules:
  - apiGroups: ['']
    resources:
      [
        configmaps,
        limitranges,
        persistentvolumeclaims,
        resourcequotas,
        secrets,
        serviceaccounts,
        services,
      ]
    verbs: [get, list, create, patch, delete]
  # Lets Backstage explain, from pods and events, why a service that it installed doesn't become ready.
  - apiGroups: ['']
    resources: [events, pods]
    verbs: [list]
  - apiGroups: [apps]
    resources: [deployments, statefulsets]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    verbs: [list, delete]
  - apiGroups: [argoproj.io]
    resources: [workflowtemplates]
    verbs: [get, list, create, patch, delete]
  # Deleting an environment ends its workloads, and waits until their runs are archived.
  - apiGroups: [agent-workloads.io]
    resources: [agentworkloads]
    verbs: [list, delete]
  - apiGroups: [argoproj.io]
    resources: [workflows]
    verbs: [list]
---
# Restricts the provisioner's writes to environments, whatever roles it has. ../identities replaces the account names.
# Overlays patch these lists by position, so keep `portal` as the first variable, and add new entries at the end.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: agent-workloads-provisioner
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
    - name: portal
      expression: request.userInfo.username in ['system:serviceaccount:agent-workloads-system:agent-workloads-portal']
    - name: label
      expression: "'agent-workloads.io/environment'"
    - name: enforce
      expression: "'pod-security.kubernetes.io/enforce'"
    - name: version
      expression: "'pod-security.kubernetes.io/enforce-version'"
    - name: isNamespace
      expression: request.resource.group == '' && request.resource.resource == 'namespaces'
    - name: isBinding
      expression: request.resource.group == 'rbac.authorization.k8s.io' && request.resource.resource == 'rolebindings'
    - name: portalUser
      expression: "'system:serviceaccount:agent-workloads-system:agent-workloads-portal'"
    - name: provisionerUser
      expression: "'system:serviceaccount:agent-workloads-system:agent-workloads-provisioner'"
    # The subjects of a RoleBinding as Kubernetes user names, for the validations below. A Group becomes an empty
    # string.
    - name: boundUsers
      expression: >-
        object.subjects.map(s, s.kind == 'ServiceAccount' ?
        'system:serviceaccount:' + s.?namespace.orValue(request.namespace) + ':' + s.name :
        s.kind == 'User' ? string(s.name) : '')
    # The namespace that the request is about, as it was before.
    - name: target
      expression: >-
        !variables.isNamespace ? dyn(namespaceObject) : oldObject != null ? dyn(oldObject) : dyn(object)
    # The policy in ../argo-namespaces.yaml takes over in a namespace that is being created. Only that file's role has the
    # verb bind without the made-up verb beside it, so a wildcard doesn't lift this policy.
    - name: isBeingCreated
      expression: >-
        variables.target != null &&
        variables.target.metadata.?labels[?'agent-workloads.io/being-created'].orValue('') == 'true' &&
        !variables.target.metadata.?labels[?variables.label].hasValue() &&
        ['bind', 'bind-unchecked'].all(verb, (verb == 'bind') ==
        authorizer.group('rbac.authorization.k8s.io').resource('clusterroles')
        .name('agent-workloads-provisioner-new-namespace').check(verb).allowed())
  validations:
    - expression: '!variables.portal'
      reason: Forbidden
      message: the account that provisions must be another than the portal's own, which ends gates
    - expression: >-
        variables.isBeingCreated || !variables.isNamespace || oldObject == null ||
        oldObject.metadata.?labels[?variables.label].orValue('') == 'true'
      reason: Forbidden
      messageExpression: >-
        'the provisioner touches no namespace that is not labelled ' + variables.label + '=true already'
    - expression: >-
        variables.isBeingCreated || !variables.isNamespace || object == null ||
        (object.metadata.?labels[?variables.label].orValue('') == 'true' &&
        object.metadata.?labels[?variables.enforce].orValue('') == 'restricted')
      reason: Forbidden
      messageExpression: >-
        'the provisioner makes only namespaces with the labels ' + variables.label + '=true and ' + variables.enforce +
        '=restricted'
    # Refuses a namespace that pins Pod Security to a version before v1.25. In older versions, the restricted level
    # allows more, and in v1.0 nearly everything.
    - expression: >-
        !variables.isNamespace || object == null ||
        object.metadata.?labels[?variables.version].orValue('latest').matches('^(latest|v1[.](2[5-9]|[3-9][0-9]))$')
      reason: Forbidden
      messageExpression: >-
        'the provisioner sets ' + variables.version + ' to latest, or to v1.25 or later'
    - expression: >-
        variables.isBeingCreated || variables.isNamespace || (namespaceObject != null &&
        namespaceObject.metadata.?labels[?variables.label].orValue('') == 'true')
      reason: Forbidden
      messageExpression: >-
        'the provisioner works only in namespaces that are labelled ' + variables.label + '=true'
    # Whoever has the backend's roles can resume a Workflow that waits for approval. So the provisioner may bind them
    # only to the backend, and not to itself or anybody else.
    - expression: >-
        variables.isBeingCreated ||
        !variables.isBinding || object == null || !has(object.subjects) || variables.boundUsers.all(user,
        object.roleRef.name in ['agent-workloads-portal-environment', 'agent-workloads-portal-object-store'] ?
        user == variables.portalUser :
        object.roleRef.name == 'agent-workloads-provisioner-environment' ? user == variables.provisionerUser :
        user != variables.portalUser && user != variables.provisionerUser &&
        !user.startsWith('system:serviceaccount:agent-workloads-system:'))
      reason: Forbidden
      message: >-
        the provisioner binds the portal's roles to the portal, its own to itself, and no other role to either
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: agent-workloads-provisioner
spec:
  policyName: agent-workloads-provisioner
  validationActions: [Deny]
