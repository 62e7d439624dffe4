import type {
  AgentWorkloadStatus,
  Approval,
  DecisionRequest,
  GateDossier,
  ProposedAction,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { mockCredentials } from '@backstage/backend-test-utils';
import type { Knex } from 'knex';
import request from 'supertest';
import { canonicalJson } from '../../domain/digest';
import { getShownDigest } from '../../domain/gate/seenVerdicts';
import { toKubeTimestamp } from '../../domain/time';
import { aBackstage } from '../../execution/__testUtils__/aBackstage';
import { reconcile } from '../../reconciler/reconcile';
import { aTemplate, aWorkload } from '../../../testUtils';
import {
  aDagSpec,
  advanceWorkflow,
  type Task,
} from '../../../testUtils/advanceWorkflow';
import { hasErrorName } from '../../runtime/hasErrorName';
import { startApi } from './startApi';
import { migrate } from '../../storage/history/migrate';
import type { TestBackendOptions } from '../../../testUtils/createTestBackend';

const BASE = '/api/agent-workloads/workloads/embedded/demo';
const WITHOUT_PEOPLE = { actions: ['shop:refund'], templates: [] };
const REFUND = {
  id: 'shop:refund',
  title: 'Title of shop:refund',
  schema: {
    input: { type: 'object', properties: { amount: { type: 'number' } } },
  },
  attributes: { readOnly: false, destructive: true, idempotent: false },
};

/** The API, the reconciler and the action runner on one database and cluster, with a simulated Argo. */
export async function startPipeline(
  knex: Knex,
  extra: Pick<TestBackendOptions, 'connection' | 'signer'> = {},
) {
  await migrate(knex);
  const offered = aBackstage();
  offered.actions.list.mockResolvedValue({ actions: [REFUND] });
  const policy: Pick<
    PolicyVerdict,
    'verdict' | 'actions' | 'autoApprovalLimits' | 'revision'
  > = {
    verdict: 'review',
  };
  const api = await startApi({
    ...extra,
    offered,
    db: knex,
    config: { approvals: { withoutPeople: WITHOUT_PEOPLE } },
    settings: { unknownRequester: 'allow' },
    policy: {
      engine: 'test',
      evaluate: async () => ({ ...policy, reasons: [] }),
    },
  });
  const { store, artifactStore, clock, ports } = api;
  const { actionStore, registry } = ports.execution;
  const invoke: jest.SpyInstance = jest
    .spyOn(registry, 'invoke')
    .mockResolvedValue({ kind: 'done', output: {} });
  const runs: Array<{ name: string; advance(): void }> = [];
  const { signal } = new AbortController();

  /** One turn of Argo and the reconciler. */
  async function reconcileAll(): Promise<void> {
    for (const { name, advance } of runs) {
      advance();
      await reconcile(ports, { namespace: 'demo', name }, signal).catch(
        error => {
          if (!hasErrorName(error, 'ConflictError')) throw error;
        },
      );
    }
  }

  async function runActions(): Promise<void> {
    for (const gate of (await actionStore.poll()).gates)
      while (await api.actionRunner.reconcileGate(gate));
  }

  async function settle(): Promise<void> {
    for (let quiet = 0; quiet < 3;) {
      const before = store.writes.length;
      await reconcileAll();
      await runActions();
      quiet = store.writes.length === before ? quiet + 1 : 0;
    }
  }

  function launch(
    tasks: readonly Task[],
    actions: ProposedAction[],
    approval: object = {},
    owner = 'group:default/market-research',
    name = `run-${runs.length + 1}`,
  ) {
    const uid = `uid-of-${name}`;
    const ref = { namespace: 'demo', name };
    const { spec } = store.put(aTemplate({ spec: aDagSpec(tasks) }));
    store.put(
      aWorkload({
        metadata: { name, uid },
        spec: {
          owner,
          approval: { approvers: ['group:default/risk'], ...approval },
          timeouts: { suspendGate: 604_800 },
        },
      }),
    );
    const ends: Record<string, 'Succeeded' | 'Failed'> = {};
    const advance = () => {
      for (const workflow of store.workflows.list()) {
        const { metadata } = workflow;
        if (!metadata.name.startsWith(`${name}-`)) continue;
        const proposalKey = (step: string) => {
          const key = `runs/demo/${uid}/${name}/${metadata.uid}/${step}/proposal.json`;
          artifactStore.put('artifacts', key, JSON.stringify({ actions }));
          return key;
        };
        const now = toKubeTimestamp(clock.now());
        const options = { tasks, spec, now, proposalKey, ends };
        const next = advanceWorkflow(workflow, options);
        if (canonicalJson(next) !== canonicalJson(workflow)) store.put(next);
      }
    };
    runs.push({ name, advance });
    let lastStatus: AgentWorkloadStatus | undefined;
    /** The last one stays readable after a deletion. */
    const status = () => {
      lastStatus = store.workloads.get(ref)?.status ?? lastStatus;
      return lastStatus;
    };
    const gate = (task: string): WorkloadGate | undefined =>
      status()?.gates?.find(one => one.name === task);
    const call = (
      method: 'get' | 'post' | 'delete',
      path: string,
      by: string,
    ) =>
      request(api.server)
        [method](`${BASE}/${name}${path}`)
        .set(
          'Authorization',
          mockCredentials.user.header(`user:default/${by}`),
        );
    let decisions = 0;
    return {
      name,
      ends,
      status,
      gate,
      /** Returns the HTTP status. */
      async decide(
        task: string,
        body: Partial<DecisionRequest> = {},
        by = 'grace',
      ): Promise<number> {
        const found = gate(task);
        const nodeId = found?.nodeId ?? 'none';
        const evidenceDigest = found && getShownDigest(found);
        await clock.advance(1000);
        decisions += 1;
        const response = await call('post', `/gates/${nodeId}/decisions`, by)
          .set('Idempotency-Key', `decision-${decisions}`)
          .send({ decision: 'approve', evidenceDigest, ...body });
        return response.status;
      },
      async continue(task: string): Promise<number> {
        const path = `/gates/${gate(task)?.nodeId}/continuations`;
        return (await call('post', path, 'grace')).status;
      },
      async stop(): Promise<number> {
        const body = { attempt: status()?.attempt, strategy: 'Stop' };
        return (await call('post', '/stop', 'grace').send(body)).status;
      },
      async delete(): Promise<number> {
        return (await call('delete', `?uid=${uid}`, 'grace')).status;
      },
      async dossier(task: string, by = 'grace'): Promise<GateDossier> {
        const { attempt, nodeId } = gate(task) ?? {};
        const path = `/attempts/${attempt}/gates/${nodeId}`;
        return (await call('get', path, by)).body;
      },
      async answer(): Promise<Approval> {
        return (await call('get', '/approval', 'grace')).body;
      },
      file: (suffix: string): unknown =>
        JSON.parse(store.files.get(`${name}-${suffix}`) ?? 'null'),
    };
  }

  return {
    api,
    ports,
    policy,
    invoke,
    launch,
    reconcileAll,
    runActions,
    settle,
  };
}
