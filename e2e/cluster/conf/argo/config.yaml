apiVersion: v1
kind: ConfigMap
metadata:
  name: workflow-controller-configmap
  namespace: argo
data:
  # There is no registry where Argo could look up what an image starts. Add nothing else: users' Argo has no settings.
  images: |
    agent-workloads/busybox:1:
      cmd: [sh]
    agent-workloads/node:26:
      entrypoint: [node]
    agent-workloads/agent-steps:dev:
      entrypoint: [node, /app/main.js]
