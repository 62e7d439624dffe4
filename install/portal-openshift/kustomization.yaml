# Apply this instead of ../portal on OpenShift, which only accepts user and group IDs from the namespace's range.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../portal
patches:
  - target: { kind: Deployment, name: agent-workloads-portal }
    patch: |
      - { op: remove, path: /spec/template/spec/securityContext/runAsUser }
      - { op: remove, path: /spec/template/spec/securityContext/runAsGroup }
