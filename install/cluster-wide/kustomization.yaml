# Apply this instead of ../ to let the backend work in every namespace and read ClusterWorkflowTemplates. It can then start
# and change Workflows anywhere, so prefer a binding per environment if teams share the cluster.
# This only grants permissions. The backend's config still says which namespaces and templates it watches.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
  - bindings.yaml
