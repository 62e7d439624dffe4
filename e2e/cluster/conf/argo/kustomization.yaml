# Argo's own manifests (cluster install, without the CRDs), with images and settings of the test cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../src/argo/manifests/cluster-install-no-crds
patches:
  - target: { kind: Deployment, name: workflow-controller }
    patch: |
      - { op: replace, path: /spec/template/spec/containers/0/image, value: "agent-workloads/workflow-controller:v4" }
      - { op: replace, path: /spec/template/spec/containers/0/args, value: ["--executor-image", "agent-workloads/argoexec:v4", "--qps", "200", "--burst", "400"] }
      # default 10s: the pause between two looks at one Workflow; it is most of the latency of small workflows
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: DEFAULT_REQUEUE_TIME, value: "2s" } }
      - { op: add, path: /spec/strategy, value: { type: Recreate } }
  - target: { kind: Deployment, name: argo-server }
    patch: |
      - { op: replace, path: /spec/template/spec/containers/0/image, value: "agent-workloads/argo-server:v4" }
      - { op: replace, path: /spec/template/spec/containers/0/args, value: ["server", "--auth-mode=client", "--secure=false"] }
      - { op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/scheme, value: HTTP }
      - { op: replace, path: /spec/template/spec/containers/0/readinessProbe/initialDelaySeconds, value: 1 }
  - path: config.yaml
