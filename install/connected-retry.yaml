# Lets the backend retry a failed run in one connected namespace, by deleting the finished pods of its Workflow.
#   kubectl apply -n TEAM -f connected-retry.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: agent-workloads-portal-retry
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: agent-workloads-portal-retry
subjects:
  # If the backend uses a cloud identity, replace this with: { kind: User, name: ITS_NAME }
  - kind: ServiceAccount
    name: agent-workloads-portal
    namespace: agent-workloads-system
