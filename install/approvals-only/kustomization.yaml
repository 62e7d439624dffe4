# Installs ../approvals without what only agents need: the service account that creates namespaces, and the roles for
# S3 buckets and kubectl users. Guide: docs/how-to/other-ways-to-install.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../approvals
  - token.yaml
patches:
  - target:
      name: agent-workloads-(provisioner.*|portal-api-server|portal-object-store|viewer|launcher)
    patch: |
      $patch: delete
      kind: Any
      metadata: { name: any }
