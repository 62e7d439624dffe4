# To publish the manual in TechDocs, and the OpenAPI definition as an API entity, set `owner` below and register this
# file in your catalog. The diagrams need a Mermaid addon, such as
# https://github.com/johanneswuerbach/backstage-plugin-techdocs-addon-mermaid.
#
# For links that leave docs/ to work, set `repository` in package.json, and let TechDocs run scripts/docs_links.py with
# `techdocs.generator.mkdocs.dangerouslyAllowAdditionalKeys: [hooks]`. That lets every repository that your TechDocs
# builds run hooks, so set it only if you trust them all.
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: agent-workloads
  title: Agent Workloads
  description: Launch Argo workflows and AI agents from Backstage, approve their runs, and scaffold namespaces for them
  annotations:
    backstage.io/techdocs-ref: dir:.
spec:
  type: service
  lifecycle: production
  owner: group:default/platform
  providesApis: [agent-workloads]
---
apiVersion: backstage.io/v1alpha1
kind: API
metadata:
  name: agent-workloads
  title: Agent Workloads API
  description: Launches workloads, follows their runs, and decides at their gates
spec:
  type: openapi
  lifecycle: production
  owner: group:default/platform
  definition:
    $text: ./plugins/agent-workloads-backend/src/schema/openapi.yaml
