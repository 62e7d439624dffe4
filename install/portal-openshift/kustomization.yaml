# Instead of ../portal on OpenShift, which assigns user and group IDs from the namespace's range and refuses others.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../portal
patches:
  - target: { kind: Deployment, name: agent-workloads-portal }
    patch: |
      - { op: remove, path: /spec/template/spec/securityContext/runAsUser }
      - { op: remove, path: /spec/template/spec/securityContext/runAsGroup }
