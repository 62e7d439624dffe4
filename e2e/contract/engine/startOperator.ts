import { AgentWorkloadsClient } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  serveTestBackend,
  systemClock,
  type Clock,
  type ClusterConnection,
  type TestBackendOptions,
} from './backend';
import { eventually } from '../kubernetes/TestCluster';

/** A running backend. */
export type Operator = Awaited<ReturnType<typeof startOperator>>;

/** Starts the backend. `approves` is the policy's answer for a gate name. If it is undefined, people decide. */
export async function startOperator(
  { store, resolver, lease, apiFetch }: ClusterConnection,
  options: {
    instance: string;
    approves(gate: string): boolean | undefined;
    clock?: Clock;
    config?: TestBackendOptions['config'];
    backstage?: TestBackendOptions['backstage'];
  },
) {
  const backend = await serveTestBackend({
    clock: options.clock ?? systemClock,
    config: options.config,
    backstage: options.backstage,
    // The other Leases stay in memory. Next to each test's new database, an old restore marker would mean a loss.
    connection: { store, resolver, lease, apiFetch },
    policy: {
      engine: 'test',
      evaluate: async ({ gate }) => ({
        verdict: verdictOf(options.approves(gate.name)),
        reasons: [{ code: 'test', message: `as the test says: ${gate.name}` }],
      }),
    },
    settings: {
      instance: options.instance,
      defaultApprovers: ['group:default/risk'],
      unknownRequester: 'allow',
      longestHoldSeconds: 3600,
      ttlSecondsAfterCompletion: 600,
    },
  });
  await Promise.all([backend.start(), store.start()]);
  await eventually('the portal leads and its caches are filled', async () => {
    const [health] = backend.controllers.health();
    return (health?.leading && health.healthy) || undefined;
  });
  const { services } = backend;
  return {
    services,
    history: services.history,
    url: backend.url,
    /** A call's `token` is the entity ref of its user. */
    api: new AgentWorkloadsClient({
      discoveryApi: { getBaseUrl: async () => backend.url },
    }),
    async stop() {
      await backend.stop();
      await store.stop();
      await services.db.destroy();
    },
  };
}

function verdictOf(approves: boolean | undefined) {
  if (approves === undefined) return 'review' as const;
  return approves ? ('allow' as const) : ('deny' as const);
}
