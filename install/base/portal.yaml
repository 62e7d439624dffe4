# The account of the portal's backend, and what it may do outside the environments.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: agent-workloads-portal
  namespace: agent-workloads-system
# A portal that runs in this cluster mounts a token itself; no other pod gets one by accident.
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-portal
rules:
  # get: the uid of kube-system is the cluster's identity, part of every seal and key; whether a namespace that is no
  # longer in view is gone. list, watch: environments are found by their label (config namespaceSelector). This shows the
  # portal names and labels; what lies in a namespace it sees only where its role is bound.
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
  # Elects the replica that reconciles, and keeps portals with different keys apart. One Lease per instance of the portal,
  # named agent-workloads-<instance>. list: finds the other portals.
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
  # The API server's own addresses and port, which the network rules of environments must allow.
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
