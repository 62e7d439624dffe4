import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aTemplate, aWorkload } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import {
  aCluster,
  KEY,
  RUN,
  workloadOf,
} from '../../testUtils/reconcilerHarness';
import type { Workflow } from '../domain/argo/types';
import {
  getWorkflowNames,
  parseWorkflowName,
} from '../domain/run/workflowNames';
import { getExternalWorkloadName } from '../domain/workload/externalRun';
import { parseSearch } from '../domain/workload/parseSearch';

const UID = '3f2a9c1e-7b64-4d0a-9e55-0c1d2e3f4a5b';
const UNIQUE = { ...RUN, name: 'competitors-3f2a9c1e-1' };

/** A cluster whose History has a deleted run of the same name. `apply` creates the new one, as kubectl does. */
async function startAfterDeletedRun({ isConnected = true } = {}) {
  const cluster = aCluster();
  const { store, history } = cluster;
  const template = aTemplate();
  const connection = aConnectedNamespace({
    templates: [{ name: template.metadata.name, parameters: ['*'] }],
  });
  const base = aWorkload();
  const spec = {
    ...base.spec,
    owner: connection.owner,
    approval: { mode: 'Manual' as const, approvers: connection.approvers },
    ...(isConnected && { targetUrls: undefined }),
  };
  if (isConnected) {
    store.connections.set('demo', connection);
    store.put({ ...template, spec: { ...template.spec, arguments: {} } });
  }
  store.put({ ...base, spec });
  await cluster.settle();
  cluster.argo('failed');
  await cluster.settle();
  const old = await history.findByName({ ...KEY, cluster: store.name });
  if (!old) throw new Error('the first run is not in History');
  store.remove('Workflow', RUN);
  store.remove('AgentWorkload', KEY);
  const apply = (status?: AgentWorkload['status']) =>
    store.put({
      ...base,
      metadata: { ...base.metadata, uid: UID },
      spec,
      status,
    });
  return {
    ...cluster,
    old,
    apply,
    /** Stops like a leader that crashes after it has stored the name. */
    async chooseName() {
      apply();
      await cluster.pass();
      jest
        .spyOn(store, 'createWorkflow')
        .mockRejectedValueOnce(new Error('crashed'));
      await expect(cluster.pass()).rejects.toThrow('crashed');
      expect(cluster.status()?.nextWorkflow?.name).toBe(UNIQUE.name);
      expect(store.workflows.list()).toEqual([]);
    },
    loseHistory: () => history.prune(new Date('2100-01-01')),
    listNames: () => store.workflows.list().map(each => each.metadata.name),
  };
}

it("doesn't give a connected run the Workflow name of a run in History", async () => {
  const cluster = await startAfterDeletedRun();
  expect(cluster.old.workflow?.name).toBe(RUN.name);
  cluster.apply();
  await cluster.settle();
  cluster.argo('failed', UNIQUE);
  await cluster.settle();
  expect(cluster.listNames()).toEqual([UNIQUE.name]);
  expect(cluster.status()).toMatchObject({
    phase: 'Failed',
    argoWorkflow: UNIQUE,
  });
  expect(cluster.status()).not.toHaveProperty('nextWorkflow');

  // The deleted run had no second attempt.
  const workload = workloadOf(cluster);
  cluster.store.put({ ...workload, spec: { ...workload.spec, attempt: 2 } });
  await cluster.settle();
  expect(cluster.listNames()).toEqual([UNIQUE.name, 'competitors-2']);
});

it('avoids the name of a Workflow that started outside Backstage', async () => {
  const cluster = await startAfterDeletedRun();
  await cluster.loseHistory();
  await cluster.history.upsert({
    ...cluster.old,
    name: getExternalWorkloadName({ ...RUN, uid: 'outside' }),
  });
  cluster.apply();
  await cluster.settle();
  expect(cluster.listNames()).toEqual([UNIQUE.name]);
});

it('keeps the plain name once the other run has left History', async () => {
  const cluster = await startAfterDeletedRun();
  await cluster.loseHistory();
  cluster.apply();
  await cluster.settle();
  expect(cluster.listNames()).toEqual([RUN.name]);
});

it('keeps the plain name in an environment, whose storage keys have the UID', async () => {
  const cluster = await startAfterDeletedRun({ isConnected: false });
  cluster.apply();
  await cluster.settle();
  expect(cluster.listNames()).toEqual([RUN.name]);
});

it('launches once after a crash, a database restore and a stale cache', async () => {
  const cluster = await startAfterDeletedRun();
  await cluster.chooseName();
  await cluster.loseHistory();
  const catchUp = cluster.store.workflows.hold();
  await cluster.pass();
  await cluster.pass();
  catchUp();
  await cluster.settle();
  expect(cluster.listNames()).toEqual([UNIQUE.name]);
  expect(cluster.status()?.argoWorkflow).toMatchObject(UNIQUE);
});

it("doesn't let a leader with a stale workload choose again", async () => {
  const cluster = await startAfterDeletedRun();
  cluster.apply();
  await cluster.pass();
  const catchUp = cluster.store.workloads.hold();
  await cluster.pass();
  await cluster.loseHistory();
  await expect(cluster.pass()).rejects.toThrow('was changed');
  catchUp();
  await cluster.settle();
  expect(cluster.listNames()).toEqual([UNIQUE.name]);
});

it('follows the Workflow that an earlier release created after the choice', async () => {
  const cluster = await startAfterDeletedRun();
  const { store } = cluster;
  await cluster.chooseName();
  await cluster.pass();
  const created = store.workflows.get(UNIQUE) as Workflow;
  const metadata = { ...created.metadata, ...RUN };
  store.put({ ...created, metadata: { ...created.metadata, finalizers: [] } });
  store.remove('Workflow', UNIQUE);
  const catchUp = store.workflows.hold();
  store.put({ ...created, metadata });
  await cluster.pass();
  catchUp();
  await cluster.settle();
  expect(cluster.listNames()).toEqual([RUN.name]);
  expect(cluster.status()?.argoWorkflow).toMatchObject(RUN);
});

it('ignores a name that somebody else has stored', async () => {
  const cluster = await startAfterDeletedRun();
  cluster.apply({ nextWorkflow: { name: RUN.name, mac: '0'.repeat(64) } });
  await cluster.settle();
  expect(cluster.listNames()).toEqual([UNIQUE.name]);
});

it('finds only the new run by its Workflow, or by one of its pods', async () => {
  const cluster = await startAfterDeletedRun();
  cluster.apply();
  await cluster.settle();
  for (const text of [UNIQUE.name, `pod/${UNIQUE.name}-main-1234567890`]) {
    const search = { ...parseSearch(text), withValues: { anyOf: [] } };
    const { items } = await cluster.history.list({ search, limit: 5 });
    expect(items.map(({ workloadUid }) => workloadUid)).toEqual([UID]);
  }
});

it("fits the longest name into Argo's limit", () => {
  const name = 'a'.repeat(52);
  const { unique } = getWorkflowNames({ metadata: { name, uid: UID } }, 1001);
  expect(unique).toBe(`${name}-3f2a9-1001`);
  expect(parseWorkflowName(unique)).toContainEqual({
    name,
    uidPrefix: '3f2a9',
    attempt: 1001,
  });
});
