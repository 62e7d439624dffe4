import {
  AuthorizeResult,
  type PolicyDecision,
} from '@backstage/plugin-permission-common';
import type { Knex } from 'knex';
import {
  aGate,
  aWorkload,
  FakeClock,
  InMemoryClusterStore,
  serveTestBackend,
} from './backend';

const TEAMS = 200;
const MINUTE = 60_000;
const START = Date.parse('2026-11-23T12:00:00Z');

/** Workloads of many teams that all wait for one group. */
function storeWithWaiting(count: number) {
  const store = new InMemoryClusterStore();
  const change = (i: number) => {
    const uid = `uid-${i}`;
    const place = {
      clusterUid: store.clusterUid,
      namespace: 'demo',
      workloadUid: uid,
    };
    const approvers = ['group:default/risk', `group:default/team-${i % TEAMS}`];
    const creationTimestamp = new Date(START - i * MINUTE).toISOString();
    store.put(
      aWorkload({
        metadata: { name: `competitors-${i}`, uid, creationTimestamp },
        status: {
          phase: 'Suspended',
          attempt: 1,
          progress: '3/5',
          startedAt: creationTimestamp,
          gates: [aGate({ scope: place, terms: { approvers } })],
        },
      }),
    );
  };
  for (let i = 0; i < count; i++) change(i);
  return { store, change };
}

/** Starts the real API over HTTP. `count` workloads wait for the caller. */
export async function startList(
  count: number,
  decision: PolicyDecision,
  db?: Knex,
  administrators: string[] = ['*'],
) {
  const { store, change } = storeWithWaiting(count);
  const { url, stop, services } = await serveTestBackend({
    db,
    config: { administrators },
    connection: { store },
    clock: new FakeClock('2026-11-23T12:10:00Z'),
    backstage: {
      permissions: {
        authorize: async () => [],
        authorizeConditional: async requests =>
          requests.map(({ permission }) =>
            permission.resourceType === 'agent-workload'
              ? decision
              : { result: AuthorizeResult.ALLOW },
          ),
      },
    },
  });
  return {
    /** Milliseconds until the first page is there (`wall`), and processor time for it (`cpu`). A workload just changed. */
    async measure(): Promise<{ wall: number; cpu: number }> {
      change(Math.floor(Math.random() * count));
      const before = process.cpuUsage();
      const start = performance.now();
      const response = await fetch(`${url}/workloads?sort=-began`);
      const page = await response.json();
      const wall = performance.now() - start;
      const { user, system } = process.cpuUsage(before);
      if (page.total !== count || page.counts.waitingForMe !== count) {
        throw new Error(
          `The list is wrong: ${JSON.stringify(page).slice(0, 300)}`,
        );
      }
      return { wall, cpu: (user + system) / 1000 };
    },
    url,
    async stop() {
      await stop();
      if (!db) await services.db.destroy();
    },
  };
}
