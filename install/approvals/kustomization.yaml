# Everything that a cluster with Argo Workflows needs for approval requests: `kubectl apply --server-side -k install/approvals`.
# Requests run no pods, so this needs no image, bucket, browser or model. Guide: docs/reference/local-environment.md#use-a-real-cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
  - namespace
