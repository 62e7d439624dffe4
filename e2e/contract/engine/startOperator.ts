import {
  HmacSealer,
  InMemoryGateEvaluationStore,
  InMemoryHistory,
  createControllerManager,
  createScheduleController,
  systemClock,
  type Clock,
  type ClusterConnection,
} from './backend';
import { SILENT } from './connect';
import { eventually } from '../kubernetes/TestCluster';

/** Starts the portal's reconciler. `approves` is the policy's answer for a gate name. If it is undefined, people decide. */
export async function startOperator(
  { store, resolver, lease }: ClusterConnection,
  options: {
    instance: string;
    approves(gate: string): boolean | undefined;
    clock?: Clock;
  },
) {
  const history = new InMemoryHistory();
  const sealer = new HmacSealer('a key that is only for these tests');
  const { clock = systemClock } = options;
  const settings = {
    instance: options.instance,
    approvalFloor: {},
    defaultApprovers: ['group:default/risk'],
    unknownRequester: 'allow' as const,
    longestHoldSeconds: 3600,
    ttlSecondsAfterCompletion: 600,
    timeZone: 'UTC',
  };
  const operator = createControllerManager({
    clusters: [{ store, resolver, lease }],
    artifactStores: { forNamespace: () => undefined },
    gateEvaluations: new InMemoryGateEvaluationStore(),
    history,
    sealer,
    policy: {
      engine: 'test',
      evaluate: async ({ gate }) => ({
        verdict: verdictOf(options.approves(gate.name)),
        reasons: [{ code: 'test', message: `as the test says: ${gate.name}` }],
      }),
    },
    settings,
    clusterControllers: [
      () =>
        createScheduleController({
          ...{ store, sealer, settings, clock, logger: SILENT },
          approverValidator: { check: async () => [] },
        }),
    ],
    concurrency: 2,
    policyTimeoutMs: 5_000,
    artifactTimeoutMs: 5_000,
    identity: `test-${process.pid}-${Date.now()}`,
    clock,
    logger: SILENT,
  });
  operator.start();
  store.start();
  await eventually('the portal leads and its caches are filled', async () => {
    const [health] = operator.health();
    return (health?.leading && health.healthy) || undefined;
  });
  return {
    history,
    sealer,
    async stop() {
      await operator.stop();
      await store.stop();
    },
  };
}

function verdictOf(approves: boolean | undefined) {
  if (approves === undefined) return 'review' as const;
  return approves ? ('allow' as const) : ('deny' as const);
}
