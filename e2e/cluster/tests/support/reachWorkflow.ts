import { EXECUTOR_PATCH } from './executorPatch';

/** Required by the `restricted` level and the namespace's quota. */
const RESTRICTED = {
  resources: {
    requests: { cpu: '10m', memory: '32Mi' },
    limits: { cpu: '500m', memory: '128Mi' },
  },
  securityContext: {
    allowPrivilegeEscalation: false,
    readOnlyRootFilesystem: true,
    capabilities: { drop: ['ALL'] },
  },
};

/** Connects to each address and prints the result. Fails if it cannot resolve or reach one. */
const CONNECT = `
  const { connect } = require('node:net');
  const { once } = require('node:events');
  (async () => {
    for (const address of process.argv.slice(1)) {
      const [host, port] = address.split(':');
      const socket = connect({ host, port: Number(port), timeout: 10000 });
      socket.once('timeout', () => socket.destroy(new Error('no answer from ' + address)));
      await once(socket, 'connect');
      socket.destroy();
    }
  })();`;

/** A step that runs Node with these arguments. */
export const podTemplate = (name: string, args: string[]) => ({
  name,
  podSpecPatch: EXECUTOR_PATCH,
  container: {
    image: 'agent-workloads/node:26',
    command: ['node'],
    args,
    ...RESTRICTED,
  },
});

const run = (name: string, addresses: string[]) =>
  podTemplate(name, ['-e', CONNECT, ...addresses]);

/** A Workflow with a pod that connects to some addresses, then a gate, then another pod. */
export const reachWorkflow = (name: string, addresses: string[]) => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'Workflow',
  // The environment's artifact repository builds keys from these.
  metadata: {
    name,
    labels: {
      'agent-workloads.io/workload-uid': name,
      'agent-workloads.io/job-id': name,
    },
    annotations: { 'agent-workloads.io/prefix': 'runs' },
  },
  spec: {
    entrypoint: 'main',
    serviceAccountName: 'agent-workloads-workflow',
    automountServiceAccountToken: false,
    executor: { serviceAccountName: 'agent-workloads-workflow' },
    activeDeadlineSeconds: 240,
    securityContext: {
      runAsNonRoot: true,
      runAsUser: 65532,
      seccompProfile: { type: 'RuntimeDefault' },
    },
    templates: [
      {
        name: 'main',
        dag: {
          tasks: [
            { name: 'reach', template: 'reach' },
            { name: 'gate', template: 'gate', depends: 'reach.Succeeded' },
            { name: 'after', template: 'after', depends: 'gate.Succeeded' },
          ],
        },
      },
      run('reach', addresses),
      { name: 'gate', suspend: {} },
      run('after', []),
    ],
  },
});
