import type {
  Batch,
  BatchTarget,
  PullRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

const hoursAgo = (hours: number): string =>
  new Date(Date.now() - hours * 3_600_000).toISOString();

const withPullRequest = (state: PullRequest['state'], number: number) => ({
  state: 'Done' as const,
  canRun: state === 'conflicting',
  pullRequest: {
    state,
    number,
    url: `https://git.example.com/acme/shop/pull/${number}`,
    openedAt: hoursAgo(50),
    checkedAt: hoursAgo(0.1),
    ...(state === 'conflicting' && { ciCheckedAt: hoursAgo(0.5) }),
    ...(state === 'merged' && { endedAt: hoursAgo(number) }),
  },
});

const TARGETS: Record<string, Omit<BatchTarget, 'entityRef'>> = {
  billing: {
    state: 'Waiting',
    canDecide: true,
    canStop: true,
    canRemind: true,
  },
  checkout: { state: 'Waiting', waitingFor: ['group:default/platform'] },
  inventory: { state: 'Failed', message: 'The Git token has expired.' },
  mailer: withPullRequest('merged', 12),
  ratings: withPullRequest('merged', 41),
  returns: withPullRequest('conflicting', 7),
  taxes: withPullRequest('open', 23),
  payments: { state: 'Running' },
  reviews: { state: 'NothingToChange' },
  search: { state: 'Rejected', message: 'We upgrade after the release.' },
  shipping: { state: 'Queued' },
};

/** A batch in many states at once, which the three sample components can't show. */
export const BATCH: Batch = {
  id: 'example',
  objective: 'Upgrade to Node.js 26',
  createdBy: 'user:default/rita',
  createdAt: hoursAgo(52),
  canControl: true,
  launch: {
    cluster: 'embedded',
    namespace: 'agent-workloads-sample-changes',
    pipeline: { name: 'change-component' },
    objective: 'Upgrade to Node.js 26',
    parameters: { command: 'echo 26 > .nvmrc', check: 'npm test' },
  },
  targetCount: Object.keys(TARGETS).length,
  targets: Object.entries(TARGETS).map(([name, target]) => ({
    entityRef: `component:default/${name}`,
    workload: name,
    ...target,
  })),
};
