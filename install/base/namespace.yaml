# The namespace for the backend's service account and Lease. Anybody who can write here can impersonate the backend, so give
# access only to administrators.
apiVersion: v1
kind: Namespace
metadata:
  name: agent-workloads-system
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
