# Adapts e2e/cluster/services to kind, with images and volumes in place of the files that the test cluster mounts from its
# node. render-services.sh copies this file next to the rendered services.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - services.yaml
  - volumes.yaml
patches:
  - target: { kind: Deployment, name: s3 }
    patch: |
      - { op: replace, path: /spec/template/spec/volumes/0, value: { name: data, persistentVolumeClaim: { claimName: s3 } } }
  - target: { kind: Deployment, name: postgres }
    patch: |
      - { op: replace, path: /spec/template/spec/volumes/0, value: { name: data, persistentVolumeClaim: { claimName: postgres } } }
  - target: { kind: Deployment, name: litellm }
    patch: |
      - { op: remove, path: /spec/template/spec/volumes/0 }
      - { op: remove, path: /spec/template/spec/containers/0/volumeMounts/0 }
  # Browserless is licensed under the SSPL, so it runs as a separate service from its own image.
  - target: { kind: Deployment, name: browserless }
    patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: browserless, namespace: agent-workloads-services }
      spec:
        template:
          spec:
            containers:
              - name: browserless
                image: ghcr.io/browserless/chromium:v2.57.3
                workingDir: null
                args: null
                env:
                  - { name: ROUTES, $patch: delete }
                  - { name: PLAYWRIGHT_BROWSERS_PATH, $patch: delete }
                  - { name: LD_LIBRARY_PATH, $patch: delete }
                  - { name: FONTCONFIG_PATH, $patch: delete }
                volumeMounts:
                  - $patch: replace
                  - { name: tmp, mountPath: /tmp }
                  - { name: shm, mountPath: /dev/shm }
            volumes:
              - $patch: replace
              - { name: tmp, emptyDir: { sizeLimit: 1Gi } }
              - { name: shm, emptyDir: { medium: Memory, sizeLimit: 512Mi } }
