# Installs ../approvals-only without its namespace for approval requests. The backend can then write Workflows nowhere,
# until a namespace binds a role that allows it. The installer applies this. Guide: docs/how-to/install.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../approvals-only
patches:
  - target: { namespace: agent-workloads-approvals }
    patch: |
      $patch: delete
      kind: Any
      metadata: { name: any }
  - target: { kind: Namespace, name: agent-workloads-approvals }
    patch: |
      $patch: delete
      kind: Any
      metadata: { name: any }
