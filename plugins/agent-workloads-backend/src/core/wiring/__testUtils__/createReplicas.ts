import { randomUUID } from 'node:crypto';
import type { JsonObject } from '@backstage/types';
import request from 'supertest';
import {
  anEnvironment,
  aTemplate,
  FakeClock,
  InMemoryClusterStore,
} from '../../../testUtils';
import { aConnection } from '../../../testUtils/aConnection';
import { aDagSpec, advanceWorkflow } from '../../../testUtils/advanceWorkflow';
import { SILENT_LOGGER } from '../../../testUtils/backstageStubs';
import type { TestBackendOptions } from '../../../testUtils/createTestBackend';
import { openTestDatabase } from '../../../testUtils/openTestDatabase';
import { serveTestBackend } from '../../../testUtils/serveTestBackend';
import { until } from '../../../testUtils/until';
import { HmacSealer } from '../../config/integrity/HmacSealer';
import { canonicalJson } from '../../domain/digest';
import type { PipelineVerdict } from '../../domain/rules/overruleWithTeamRules';
import { toKubeTimestamp } from '../../domain/time';
import { LeaseApi } from '../../kube/__testUtils__/LeaseApi';
import { KubeLease } from '../../kube/KubeLease';
import { InMemoryArtifactStore } from './InMemoryArtifactStore';
import { aServedSchema } from '../../../testUtils/aServedSchema';

const TASKS = [
  { name: 'propose', proposes: true },
  { name: 'review', gate: true, after: ['propose'] },
];

/** Whole backends with their own integrity keys, on one cluster and database. Each run proposes, and waits at a gate. */
export function createReplicas(
  options: Pick<TestBackendOptions, 'policy' | 'signer'> & {
    proposal: JsonObject;
    pipelineVerdict: PipelineVerdict;
  },
) {
  const clock = new FakeClock();
  const store = new InMemoryClusterStore({ now: () => clock.now() });
  const bucket = new InMemoryArtifactStore();
  const db = openTestDatabase();
  const leaseApi = new LeaseApi();
  const connection = {
    ...aConnection(store),
    apiFetch: async () => ({
      status: 200,
      body: {
        ...aServedSchema(),
        items: [],
        status: { allowed: true, userInfo: {} },
      },
    }),
  };
  const replicas: Array<Awaited<ReturnType<typeof serveTestBackend>>> = [];
  const leases: KubeLease[] = [];
  const { spec } = store.put(aTemplate({ spec: aDagSpec(TASKS) }));
  store.put(anEnvironment());

  const advanced = new WeakSet<object>();
  function advanceArgo(): void {
    for (const workflow of store.workflows.list()) {
      if (advanced.has(workflow)) continue;
      advanced.add(workflow);
      const { uid, ownerReferences: [owner] = [] } = workflow.metadata;
      const key = `runs/demo/${owner?.uid}/${owner?.name}/${uid}/propose/proposal.json`;
      if (!workflow.status)
        bucket.put('artifacts', key, JSON.stringify(options.proposal));
      const next = advanceWorkflow(workflow, {
        tasks: TASKS,
        spec,
        now: toKubeTimestamp(clock.now()),
        proposalKey: () => key,
        ends: {},
      });
      if (canonicalJson(next) !== canonicalJson(workflow)) store.put(next);
    }
  }

  /** Lets time pass, and Argo and the controllers work. */
  async function wait(seconds: number): Promise<void> {
    for (let passed = 0; passed < seconds; passed += 1) {
      advanceArgo();
      await clock.advance(1000);
      await until(() =>
        replicas.every(({ controllers }) => !controllers.health()[0]?.backlog),
      );
    }
  }

  /** Starts a replica, in place of the one with this index. */
  async function deploy(index: number, key: string, retired: string[] = []) {
    await replicas[index]?.stop();
    await wait(4);
    const { fingerprint, retiredFingerprints } = new HmacSealer(key, retired);
    const lease = new KubeLease({
      http: leaseApi,
      cluster: store.name,
      at: { namespace: 'system', name: 'agent-workloads-default' },
      identity: {
        instance: 'default',
        keyFingerprint: fingerprint,
        retiredFingerprints,
        url: 'https://portal.example',
        watches: '*',
      },
      logger: SILENT_LOGGER,
    });
    const retiredKeys = retired.map(each => ({ key: each }));
    const replica = await serveTestBackend({
      ...options,
      clock,
      db,
      bucket,
      connection: { ...connection, lease },
      config: {
        integrity: { key, retiredKeys },
        defaults: { gateSeconds: 86_400 },
      },
    });
    replica.ports.pipelinePolicies.evaluate = async () =>
      options.pipelineVerdict;
    replicas[index] = replica;
    leases[index] = lease;
    await replica.start();
    await wait(4);
  }

  const callReplica = (index: number) => request(replicas[index]?.url ?? '');
  return {
    store,
    replicas,
    leases,
    stopNote: connection.stopNote,
    wait,
    deploy,
    get: (index: number, path: string) => callReplica(index).get(path),
    post: (index: number, path: string, body?: object, user = 'ada') =>
      callReplica(index)
        .post(path)
        .set('Authorization', `Bearer user:default/${user}`)
        .set('Idempotency-Key', randomUUID())
        .send(body),
    async stop(): Promise<void> {
      await Promise.all(replicas.map(replica => replica.stop()));
      await db.destroy();
    },
  };
}
