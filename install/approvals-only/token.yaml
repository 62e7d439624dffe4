# A token that doesn't expire, for a Backstage outside the cluster. Deleting this Secret revokes it.
# This folder always includes it.
apiVersion: v1
kind: Secret
type: kubernetes.io/service-account-token
metadata:
  name: agent-workloads-portal-token
  namespace: agent-workloads-system
  annotations:
    kubernetes.io/service-account.name: agent-workloads-portal
