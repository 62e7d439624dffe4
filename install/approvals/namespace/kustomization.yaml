apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: agent-workloads-approvals
labels:
  - pairs:
      app.kubernetes.io/part-of: agent-workloads
resources:
  - environment.yaml
  - ../../../examples/approvals
