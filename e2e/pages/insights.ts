import type {
  InsightFigures,
  Insights,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

const SCOPE = {
  cluster: 'embedded',
  namespace: 'agent-workloads-market-research',
};

const figures = (size: number): InsightFigures => ({
  runs: 40 * size,
  autoApproved: 22 * size,
  rejectedByPolicy: size,

  approved: 9 * size,
  changed: 3 * size,
  rejected: 2 * size,
  expired: size,
  failed: 2 * size,
  ...(size > 1 && { costUsd: 7.31 * size }),
  isCostLowerBound: size % 2 === 1,
  medianSeconds: 700 * size,
  longestWait: {
    ...SCOPE,
    name: 'refund',
    uid: 'uid',
    attempt: 1,
    nodeId: 'gate',
    objective: 'Refund the damaged order',
    seconds: 9000 * size,
    isWaiting: size > 20,
  },
});

/** A week of a large company, with long names and every kind of cost. */
export const INSIGHTS: Insights = {
  from: '2026-11-17',
  to: '2026-11-23',
  timeZone: 'Europe/Berlin',
  isCatchingUp: false,
  isPartial: false,
  incomplete: [],
  total: figures(31),
  days: [4, 6, 7, 5, 1, 2, 6].map((size, index) => ({
    day: `2026-11-${17 + index}`,
    ...figures(size),
  })),
  pipelines: Array.from({ length: 100 }, (_, index) => ({
    ...SCOPE,
    pipeline: `compare-the-prices-of-all-competitors-${index}`,
    ...(index === 0 && { title: 'Refunds' }),
    ...figures(Math.ceil(21 / (index + 1) ** 2)),
  })),
  pipelineCount: 1000,
  teams: Array.from({ length: 100 }, (_, index) => ({
    ...(index !== 1 && { owner: `group:default/team-${index}` }),
    ...figures(Math.ceil(21 / (index + 1) ** 2)),
  })),
  teamCount: 1000,
};
