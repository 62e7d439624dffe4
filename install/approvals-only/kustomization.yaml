# Like ../approvals, but without the parts for agents: the provisioner, and the roles for pods, buckets and kubectl.
# A release has it as approvals.yaml. Guide: docs/how-to/add-approvals.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../approvals
  - token.yaml
patches:
  - target:
      name: agent-workloads-(provisioner.*|portal-api-server|portal-object-store|portal-cluster-templates|workflow|viewer|launcher)
    patch: |
      $patch: delete
      kind: Any
      metadata: { name: any }
