# The CRDs, roles and admission policies. Apply them once per cluster: `kubectl apply --server-side -k install`.
# This gives the backend no access to teams' namespaces. Each environment grants that with its own RoleBinding
# (templates/pipeline-environment). Guide: docs/how-to/add-agents.md#set-up-an-environment-with-kubectl.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - base
