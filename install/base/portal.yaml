# The backend's service account, and its permissions outside the environments.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: agent-workloads-portal
  namespace: agent-workloads-system
# Pods get no token by default. Backstage's own pod requests one explicitly.
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-portal
rules:
  # get: to check whether a namespace was deleted, and to read the UID of kube-system, which identifies the cluster in
  # the data that the backend signs. list, watch: to find environments by label (agentWorkloads.namespaceSelector). This
  # grants no access to the objects in a namespace.
  - apiGroups: ['']
    resources: [namespaces]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: agent-workloads-portal
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: agent-workloads-portal
subjects:
  - kind: ServiceAccount
    name: agent-workloads-portal
    namespace: agent-workloads-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: agent-workloads-portal
  namespace: agent-workloads-system
rules:
  # For leader election, with one Lease per installation, named agent-workloads-<instance>. list: to detect other
  # installations in the cluster, which may use a different integrity key.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [list, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: agent-workloads-portal
  namespace: agent-workloads-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: agent-workloads-portal
subjects:
  - kind: ServiceAccount
    name: agent-workloads-portal
    namespace: agent-workloads-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: agent-workloads-portal-api-server
  namespace: default
rules:
  # To look up the API server's addresses and port, which the NetworkPolicies of environments must allow.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    resourceNames: [kubernetes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: agent-workloads-portal-api-server
  namespace: default
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: agent-workloads-portal-api-server
subjects:
  - kind: ServiceAccount
    name: agent-workloads-portal
    namespace: agent-workloads-system
