import { FakeClock, InMemoryClusterStore, aTemplate } from '../../testUtils';
import { OrphanedPolicies } from './OrphanedPolicies';
import { PipelinePolicies } from './PipelinePolicies';
import type { PolicyChange } from './PolicyChangeStore';
import { RegoEngine } from './RegoEngine';

const { signal } = new AbortController();
const input = { actions: [] } as never;
const NAME = 'visual-analysis-template';

/** The pipeline `pay` had its last gate at noon, and is gone now. */
async function verdictOn(options: {
  createdAt: string;
  lastGate?: string;
  decidedAt?: string;
}) {
  const { createdAt, lastGate = '2026-12-01T12:00:00Z', decidedAt } = options;
  const store = new InMemoryClusterStore();
  const template = aTemplate();
  const { metadata } = template;
  store.put({
    ...template,
    metadata: { ...metadata, creationTimestamp: createdAt },
  });
  await store.changePolicies('demo', { 'pay.rego': 'package x' }, '');
  const change = { at: decidedAt } as PolicyChange;
  const policies = new PipelinePolicies({
    policyHolds: { isHeld: async () => false },
    policyChanges: { getLatest: async () => undefined },
    store,
    orphanedPolicies: new OrphanedPolicies({
      gateEvaluations: {
        getLastOpenedTimes: async () => new Map([['pay', lastGate]]),
      },
      policyChanges: { listRecent: async () => (decidedAt ? [change] : []) },
      retiredPipelines: { getRemovalTimes: async () => new Map() },
    }),
    openEngine: () => new RegoEngine({ timeoutMs: 1_000 }),
    clock: new FakeClock(),
  });
  const key = { namespace: 'demo', pipeline: NAME };
  return policies.evaluate(key, input, { signal });
}

it('leaves a pipeline to people that came after a pipeline whose policy is left', async () => {
  expect(await verdictOn({ createdAt: '2026-12-02T08:00:00Z' })).toMatchObject({
    verdict: 'review',
    reasons: [
      {
        code: 'policy-left-over',
        message: expect.stringContaining(
          'the policy pay.rego no longer exists',
        ),
      },
    ],
  });
});

it.each([
  ['was there before', { createdAt: '2026-11-30T08:00:00Z' }],
  [
    'got its answer since',
    { createdAt: '2026-12-02T08:00:00Z', decidedAt: '2026-12-02T09:00:00.5Z' },
  ],
])('asks nobody about a pipeline that %s', async (_, options) => {
  expect(await verdictOn(options)).toBeUndefined();
});
