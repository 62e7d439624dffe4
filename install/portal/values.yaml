# Deploys the same as portal.yaml, with Backstage's Helm chart (https://github.com/backstage/charts):
#   kubectl -n agent-workloads-system create configmap agent-workloads-portal --from-file=install/portal/app-config.yaml --from-file=install/portal/people.yaml
#   helm -n agent-workloads-system install portal backstage --repo https://backstage.github.io/charts --values install/portal/values.yaml
backstage:
  # Set 2 for high availability. With your own image, keep 1 for the first start, so that a single pod creates the
  # database tables.
  replicas: 1
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  image:
    registry: registry.example.com
    repository: agents/portal
    tag: 0.9.0
    pullPolicy: IfNotPresent
  pdb: { create: true, maxUnavailable: 1 }
  extraAppConfig:
    - { filename: app-config.yaml, configMapRef: agent-workloads-portal }
  # To sign records of approval decisions for auditors, add the Secret agent-workloads-signing to this list. portal.yaml
  # shows how to create it.
  extraEnvVarsSecrets: [agent-workloads-portal]
  # The service account doesn't mount its token automatically, and the chart can't override that, so mount it here.
  extraVolumes:
    - name: account
      projected:
        sources:
          - serviceAccountToken: { path: token }
          - configMap:
              name: kube-root-ca.crt
              items: [{ key: ca.crt, path: ca.crt }]
          - downwardAPI:
              items:
                - path: namespace
                  fieldRef: { fieldPath: metadata.namespace }
    - { name: people, configMap: { name: agent-workloads-portal } }
    - { name: ca, configMap: { name: agent-workloads-ca, optional: true } }
    - name: provisioner
      secret: { secretName: agent-workloads-provisioner-token, optional: true }
    - { name: tmp, emptyDir: {} }
  extraVolumeMounts:
    - name: account
      mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      readOnly: true
    - { name: people, mountPath: /config, readOnly: true }
    - { name: ca, mountPath: /ca, readOnly: true }
    - { name: provisioner, mountPath: /provisioner, readOnly: true }
    - { name: tmp, mountPath: /tmp }
  startupProbe:
    httpGet: { path: /.backstage/health/v1/readiness, port: 7007 }
    periodSeconds: 5
    failureThreshold: 60
  livenessProbe:
    httpGet: { path: /.backstage/health/v1/liveness, port: 7007 }
    timeoutSeconds: 5
  resources:
    requests: { cpu: 250m, memory: 512Mi, ephemeral-storage: 100Mi }
    limits: { memory: 2Gi, ephemeral-storage: 1Gi }
  podSecurityContext:
    runAsNonRoot: true
    # On OpenShift, remove runAsUser and runAsGroup, because it assigns IDs from the namespace's range.
    runAsUser: 65532
    runAsGroup: 65532
    seccompProfile: { type: RuntimeDefault }
  containerSecurityContext:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities: { drop: [ALL] }
# Uses the service account that install/base creates.
serviceAccount: { create: false, name: agent-workloads-portal }
