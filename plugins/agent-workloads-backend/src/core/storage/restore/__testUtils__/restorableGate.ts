import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import type { Knex } from 'knex';
import { readWorkflow } from '../../../domain/run/readWorkflow';
import { DatabaseHistory } from '../../history';
import { aBackstage } from '../../../execution/__testUtils__/aBackstage';
import { ActionRunner } from '../../../execution/ActionRunner';
import { canRunActionNow } from '../../../api/gates/canRunAction';
import { ApproverCredentials } from '../../../execution/ApproverCredentials';
import { toGateKey, ActionStore } from '../../ActionStore';
import { RequestStore } from '../../../../features/requests/RequestStore';
import { AutoApprovalStore } from '../../../../features/policies/AutoApprovalStore';
import { RunFiles } from '../../runFiles/RunFiles';
import { FakeClock, TEST_SEALER } from '../../../../testUtils';
import { DOM, proposing } from '../../../../testUtils/proposing';
import {
  RUN,
  SILENT_LOGGER as logger,
} from '../../../../testUtils/reconcilerHarness';
import { LiveWorkloads } from '../../../api/workloads/LiveWorkloads';
import { RestoreGuard } from '../RestoreGuard';
import { aMarker, backUp, lose } from './restorableDatabase';

export const PROPOSAL_FILES = DOM.map(id => [id, 'proposal'] as const);

/** A waiting gate with these actions, on a real database and with a marker. Each step takes ten seconds. */
export async function restorableGate(db: Knex, actions: object[]) {
  const history = await DatabaseHistory.create(
    mockServices.database({ knex: db }),
  );
  const { api, marker } = aMarker();
  const clock = new FakeClock('2026-11-23T12:00:00Z');
  const store = { name: 'embedded', clusterUid: 'cluster-uid-1' };
  const clusters = [{ store, marker }];
  const restores = new RestoreGuard({ db, clusters, clock, logger });
  const actionStore = new ActionStore(db, clock, restores);
  const { registry, actions: offered } = aBackstage();
  const withoutPeople = { actions: ['shop:refund'], templates: [] };
  const requests = new RequestStore(db);
  const execution = {
    actionStore,
    registry,
    requests,
    restores,
    withoutPeople,
  };
  const cluster = await proposing(
    JSON.stringify({ actions }),
    DOM,
    1,
    execution,
    {
      mode: 'PolicyThenManual',
      settings: { withoutPeople },
    },
  );
  for (const record of (await cluster.history.list({ limit: 9 })).items)
    for (const attempt of await cluster.history.listAttempts(record))
      await history.upsert(attempt);
  Object.assign(cluster.ports, {
    history,
    autoApprovalLedger: new AutoApprovalStore(db, restores),
  });
  const advance = async (ms = 10_000) => {
    await clock.advance(ms);
    await cluster.clock.advance(ms);
  };
  // The gate opens at 12:05, and decisions are dated 12:10.
  await advance(11 * 60_000);

  const ran: unknown[] = [];
  jest.spyOn(registry, 'invoke').mockImplementation(async (_use, { id }) => {
    ran.push(id);
    return { kind: 'done', output: {} };
  });
  const liveWorkloads = new LiveWorkloads({
    clusters: new Map([[store.name, cluster.store]]),
    history,
    sealer: TEST_SEALER,
  });
  const approverCredentials = new ApproverCredentials(clock);
  const runner = new ActionRunner({
    ...{ execution, approverCredentials, withoutPeople, clock, logger },
    isOpen: start => canRunActionNow(liveWorkloads, start),
    auth: mockServices.auth(),
    auditor: {
      createEvent: async () => ({ async success() {}, async fail() {} }),
    },
  });
  const gate = () => {
    const found = cluster.gate();
    if (!found) throw new Error('there is no gate');
    return found;
  };
  const run = async () => {
    while (await runner.reconcileGate(toGateKey(gate())));
  };
  const settle = async () => {
    await advance();
    // Recording actions writes nothing to the cluster, so one round may end too early.
    await cluster.settle();
    await cluster.settle();
  };
  const select = async ({ run: shouldRun = true } = {}) => {
    const user = 'user:default/grace';
    await actionStore.continue(toGateKey(gate()), user);
    const credentials = mockCredentials.user(user);
    approverCredentials.set(toGateKey(gate()), { user, credentials });
    if (shouldRun) await run();
  };
  const files = () => {
    const workflow = cluster.store.workflows.get(RUN);
    if (!workflow) throw new Error('there is no Workflow');
    const stored = readWorkflow(workflow, { prefix: 'runs/' });
    const { signal } = new AbortController();
    return new RunFiles(
      cluster.artifacts.store,
      { ...stored, bucket: 'bucket' },
      { execution, signal, timeoutMs: 1000 },
    );
  };
  return {
    ...{ ...cluster, db, api, offered, ran, gate, files, run, settle, advance },
    /** The approver selects Continue. */
    continue: select,
    now: () => clock.now(),
    /** Returns a function that destroys the database, or puts this copy back. */
    async prepare(disaster: string) {
      const restore = await backUp(db);
      return async () => {
        await advance();
        await (disaster === 'loss' ? lose(db) : restore());
      };
    },
    /** What pages, answers and webhooks read. */
    async states() {
      const { actionRecords: items = [] } = await files().loadDossier(gate());
      return items.map(({ action, state }) => `${action.id} ${state}`).sort();
    },
    /** An approver selects Continue whenever that helps. */
    async finish() {
      for (let turn = 0; turn < 3; turn += 1) {
        await settle();
        await select();
      }
      await settle();
    },
  };
}
