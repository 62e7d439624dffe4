import { EXECUTOR_PATCH } from './executorPatch';

const ACCOUNT = 'agent-workloads-workflow';

/** Only a SIGKILL ends this script. */
export const IGNORE_SIGTERM = 'trap "" TERM; sleep 900';

/** A step that runs a script, and that an environment admits. */
export const shellStep = (name: string, script: string) => ({
  name,
  podSpecPatch: EXECUTOR_PATCH,
  container: {
    image: 'agent-workloads/busybox:1',
    imagePullPolicy: 'IfNotPresent',
    command: ['sh', '-c', script],
    resources: {
      requests: { cpu: '5m', memory: '8Mi' },
      limits: { cpu: '100m', memory: '64Mi' },
    },
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
    },
  },
});

/** A pipeline that starts at the template `main`. */
export const shellPipeline = (
  name: string,
  templates: object[],
  spec: object = {},
) => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'WorkflowTemplate',
  metadata: { name, labels: { 'agent-workloads.io/pipeline': 'true' } },
  spec: {
    entrypoint: 'main',
    serviceAccountName: ACCOUNT,
    automountServiceAccountToken: false,
    executor: { serviceAccountName: ACCOUNT },
    securityContext: {
      runAsNonRoot: true,
      runAsUser: 65532,
      seccompProfile: { type: 'RuntimeDefault' },
    },
    arguments: {
      parameters: ['job_id', 'objective', 'target_urls'].map(parameter => ({
        name: parameter,
      })),
    },
    templates,
    ...spec,
  },
});
