# What the shipped account keeps when the installer's `--service-account` gives its roles to another account.
# A laptop that still has its token can then tell that a deployed backend manages the cluster, and do nothing else.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: agent-workloads-lease-reader
  namespace: agent-workloads-system
  labels:
    app.kubernetes.io/part-of: agent-workloads
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: agent-workloads-lease-reader
  namespace: agent-workloads-system
  labels:
    app.kubernetes.io/part-of: agent-workloads
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: agent-workloads-lease-reader
subjects:
  - kind: ServiceAccount
    name: agent-workloads-portal
    namespace: agent-workloads-system
