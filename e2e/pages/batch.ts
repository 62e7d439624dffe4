import type {
  Batch,
  BatchTarget,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

const TARGETS: Record<string, Omit<BatchTarget, 'entityRef'>> = {
  billing: { state: 'Waiting', canDecide: true },
  checkout: { state: 'Waiting', waitingFor: ['group:default/platform'] },
  inventory: { state: 'Failed', message: 'The Git token has expired.' },
  mailer: { state: 'Done', url: 'https://git.example.com/acme/mailer/pull/12' },
  payments: { state: 'Running' },
  reviews: { state: 'NothingToChange' },
  search: { state: 'Rejected', message: 'We upgrade after the release.' },
  shipping: { state: 'Queued' },
};

/** A batch in many states at once, which the three sample components can't show. */
export const BATCH: Batch = {
  id: 'example',
  objective: 'Upgrade to Node.js 24',
  createdBy: 'user:default/rita',
  createdAt: new Date().toISOString(),
  canControl: true,
  launch: {
    cluster: 'embedded',
    namespace: 'agent-workloads-sample-changes',
    pipeline: { name: 'change-component' },
    objective: 'Upgrade to Node.js 24',
    parameters: { command: 'echo 24 > .nvmrc', check: 'npm test' },
  },
  targetCount: Object.keys(TARGETS).length,
  targets: Object.entries(TARGETS).map(([name, target]) => ({
    entityRef: `component:default/${name}`,
    workload: name,
    ...target,
  })),
};
