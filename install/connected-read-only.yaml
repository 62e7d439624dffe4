# Lets the backend show the Argo workflows of one namespace, but not create or change them.
# Guide: docs/how-to/connect-a-namespace.md.
#   kubectl apply -n TEAM -f connected-read-only.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: agent-workloads-portal-read-only
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: agent-workloads-portal-read-only
subjects:
  # If the backend uses a cloud identity, replace this with: { kind: User, name: ITS_NAME }
  - kind: ServiceAccount
    name: agent-workloads-portal
    namespace: agent-workloads-system
