# Lets install/approvals and your own overlays include the pipeline.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - pipeline.yaml
