import { createHash, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  AgentWorkloadSpec,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyEvaluator } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  anEnvironment,
  aTemplate,
  aWorkload,
  FakeClock,
  InMemoryClusterStore,
} from '../../../testUtils';
import { aConnection } from '../../../testUtils/aConnection';
import { aDagSpec, advanceWorkflow } from '../../../testUtils/advanceWorkflow';
import { SILENT_LOGGER } from '../../../testUtils/backstageStubs';
import type { TestBackendOptions } from '../../../testUtils/createTestBackend';
import { openTestDatabase } from '../../../testUtils/openTestDatabase';
import {
  serveTestBackend,
  TEST_CATALOG,
} from '../../../testUtils/serveTestBackend';
import { InMemoryArtifactStore } from '../../wiring/__testUtils__/InMemoryArtifactStore';

export type Calls = Record<
  'kubernetes' | 'sql' | 's3' | 'catalog' | 'policy',
  number
>;
export type Replica = Awaited<ReturnType<typeof serveTestBackend>>;
export type GateFixture = ReturnType<typeof createGateFixture>;

export const REFUND = {
  id: 'shop:refund',
  pluginId: 'shop',
  name: 'refund',
  title: 'Refund',
  description: '',
  schema: { input: {}, output: {} },
  attributes: { readOnly: false, destructive: false, idempotent: false },
};
const EVIDENCE = 'The parcel never arrived.\n'.repeat(100);
const ACTION = {
  id: 'refund',
  title: 'Refund',
  evidence: {
    file: 'order.txt',
    sha256: createHash('sha256').update(EVIDENCE).digest('hex'),
  },
};
const TASKS = [
  { name: 'propose', proposes: true, hasEvidence: true },
  { name: 'review', gate: true, after: ['propose'] },
];
/** These methods of the cluster store make no call. */
const LOCAL = ['resolve', 'watches', 'findPattern', 'onNamespaceChange'];

/**
 * A cluster, a bucket and a database that replicas of the whole backend share, with a fake clock. Each run proposes
 * actions that name an evidence file. Counts the replicas' calls.
 */
export function createGateFixture(policy: PolicyEvaluator) {
  const clock = new FakeClock();
  const store = new InMemoryClusterStore({ now: () => clock.now() });
  const bucket = new InMemoryArtifactStore();
  const db = openTestDatabase();
  const calls: Calls = { kubernetes: 0, sql: 0, s3: 0, catalog: 0, policy: 0 };
  const seen = { reconciles: 0, invoked: 0 };
  const replicas = new Set<Replica>();
  const count = <T extends object>(edge: keyof Calls, target: T): T =>
    new Proxy(target, {
      get(_, name: string) {
        const value: unknown = Reflect.get(target, name);
        if (typeof value !== 'function') return value;
        return (...args: unknown[]) => {
          if (!LOCAL.includes(name)) calls[edge] += 1;
          return value.apply(target, args);
        };
      },
    });
  db.on('query', () => (calls.sql += 1));
  const cluster = aConnection(count('kubernetes', store));
  const { spec } = store.put(aTemplate({ spec: aDagSpec(TASKS) }));
  store.put(anEnvironment());

  /** Waits until no workload is queued. The clock stands still. */
  async function settle(): Promise<void> {
    await clock.advance(0);
    const isBusy = ({ controllers }: Replica) =>
      controllers.health().some(({ backlog }) => backlog > 0);
    while ([...replicas].some(isBusy)) await sleep(1);
  }

  function getGate(name: string): WorkloadGate {
    const { status } = store.workloads.get({ namespace: 'demo', name }) ?? {};
    const [gate] = status?.gates ?? [];
    if (!gate) throw new Error(`${name} has no gate: ${status?.message}`);
    return gate;
  }

  async function send(
    { url }: Replica,
    method: string,
    path: string,
    body?: object,
  ): Promise<Record<string, unknown>> {
    const response = await fetch(url + path, {
      method,
      headers: {
        'idempotency-key': randomUUID(),
        ...(body && { 'content-type': 'application/json' }),
      },
      body: JSON.stringify(body),
    });
    if (!response.ok) throw new Error(await response.text());
    return response.json();
  }

  const getGatePath = (name: string) =>
    `/workloads/embedded/demo/${name}/gates/${getGate(name).nodeId}`;

  return {
    clock,
    store,
    bucket,
    db,
    calls,
    seen,
    settle,
    getGate,
    send,

    /** The first replica leads. This doesn't wait for its reconciles. */
    async startReplica(options: TestBackendOptions = {}): Promise<Replica> {
      const replica = await serveTestBackend({
        db,
        clock,
        bucket: count('s3', bucket),
        policy: count('policy', policy),
        connection: {
          ...cluster,
          lease: count('kubernetes', cluster.lease),
          marker: count('kubernetes', cluster.marker),
          stopNote: count('kubernetes', cluster.stopNote),
          revocationNote: count('kubernetes', cluster.revocationNote),
        },
        pluginSources: ['shop'],
        settings: { unknownRequester: 'allow' },
        ...options,
        backstage: {
          catalog: count('catalog', TEST_CATALOG),
          logger: {
            ...SILENT_LOGGER,
            child(meta) {
              if (meta.reconcileId) seen.reconciles += 1;
              return SILENT_LOGGER;
            },
          },
          actions: {
            list: async () => ({ actions: [REFUND] }),
            async invoke() {
              seen.invoked += 1;
              return { output: {} };
            },
          },
          ...options.backstage,
        },
      });
      replicas.add(replica);
      await replica.start();
      return replica;
    },

    async stopReplica(replica: Replica): Promise<void> {
      replicas.delete(replica);
      await replica.stop();
    },

    /** Applies workloads, and waits until each is at its gate. `actions` has what differs from the default action. */
    async openGates(
      names: readonly string[],
      {
        actions = [{}],
        ...overrides
      }: Partial<AgentWorkloadSpec> & { actions?: object[] } = {},
    ): Promise<void> {
      const timeouts = { ...aWorkload().spec.timeouts, suspendGate: 86_400 };
      for (const name of names)
        store.put(
          aWorkload({
            metadata: { name, uid: `uid-${name}` },
            spec: { timeouts, ...overrides },
          }),
        );
      await settle();
      const proposal = JSON.stringify({
        actions: actions.map(action => ({ ...ACTION, ...action })),
      });
      for (const name of names) {
        const run = store.workflows.get({
          namespace: 'demo',
          name: `${name}-1`,
        });
        if (!run) throw new Error(`${name} has not started`);
        const folder = `runs/demo/uid-${name}/${name}/${run.metadata.uid}/propose`;
        bucket.put('artifacts', `${folder}/proposal.json`, proposal);
        bucket.put('artifacts', `${folder}/evidence/order.txt`, EVIDENCE);
        store.put(
          advanceWorkflow(run, {
            tasks: TASKS,
            spec,
            now: clock.now().toISOString(),
            ends: {},
            proposalKey: () => `${folder}/proposal.json`,
          }),
        );
      }
      await settle();
    },

    approve: (replica: Replica, name: string) =>
      send(replica, 'POST', `${getGatePath(name)}/decisions`, {
        decision: 'approve',
        evidenceDigest: getGate(name).evidenceDigest,
      }),

    continueActions: (replica: Replica, name: string) =>
      send(replica, 'POST', `${getGatePath(name)}/continuations`),

    /** Moves the clock second by second, so that no reconcile times out. */
    async wait(seconds: number): Promise<void> {
      await settle();
      for (let second = 0; second < seconds; second += 1) {
        await clock.advance(1000);
        await settle();
      }
    },

    async stop(): Promise<void> {
      await Promise.all([...replicas].map(replica => replica.stop()));
      await db.destroy();
    },
  };
}
