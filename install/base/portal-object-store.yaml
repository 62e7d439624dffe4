# Lets the backend read an environment's S3 credentials, to fetch artifacts from a store that is installed there
# (agentWorkloads.artifacts.environmentEndpoint). Only environments with their own store bind this role.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: agent-workloads-portal-object-store
rules:
  - apiGroups: ['']
    resources: [secrets]
    resourceNames: [agent-workloads-s3]
    verbs: [get]
