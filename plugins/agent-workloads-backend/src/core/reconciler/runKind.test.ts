import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aTemplate, aWorkload } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { aCluster, launched, RUN } from '../../testUtils/reconcilerHarness';
import type { Workflow } from '../domain/argo/types';

async function startRun({ isConnected = true, isSealed = true } = {}) {
  const cluster = aCluster();
  const { store } = cluster;
  const template = aTemplate();
  const connection = aConnectedNamespace({
    templates: [{ name: template.metadata.name, parameters: ['*'] }],
  });
  const toggleConnection = () => {
    if (!store.connections.delete('demo'))
      store.connections.set('demo', connection);
    return cluster.settle();
  };
  const workflow = () => store.workflows.get(RUN) as Workflow;
  const editStart = (changes: object) => {
    const edited = structuredClone(workflow());
    const { annotations = {} } = edited.metadata;
    annotations[ANNOTATIONS.terms] = JSON.stringify({
      ...JSON.parse(annotations[ANNOTATIONS.terms] ?? ''),
      ...changes,
    });
    store.put(edited);
  };
  if (isConnected) {
    store.connections.set('demo', connection);
    store.put({ ...template, spec: { ...template.spec, arguments: {} } });
  }
  const spec = {
    ...aWorkload().spec,
    owner: connection.owner,
    approval: { mode: 'Manual' as const, approvers: connection.approvers },
    ...(isConnected && { targetUrls: undefined }),
  };
  store.put(launched({ spec }));
  await cluster.settle();
  if (!isSealed) editStart({ kind: undefined });
  cluster.argo('waiting');
  await cluster.settle();
  const listAlarms = () =>
    cluster
      .status()
      ?.conditions?.filter(
        ({ type, status }) =>
          /Tampered|Changed/.test(type) && status === 'True',
      );
  return { cluster, toggleConnection, workflow, editStart, listAlarms };
}

describe.each([
  ['disconnecting', {}],
  ['disconnecting, for a run of 0.4.0', { isSealed: false }],
  ['connecting', { isConnected: false }],
  ['connecting, for a run of 0.4.0', { isConnected: false, isSealed: false }],
])('%s', (_name, options) => {
  it('lets an approved run finish', async () => {
    const { cluster, ...run } = await startRun(options);
    await cluster.decide();
    await cluster.settle();
    await run.toggleConnection();
    expect(cluster.gate()?.state).toBe('Approved');
    expect(run.workflow().spec.shutdown).toBeUndefined();
    expect(run.listAlarms()).toEqual([]);
  });

  it('holds a gate until the change is undone', async () => {
    const { cluster, ...run } = await startRun(options);
    await cluster.decide();
    await run.toggleConnection();
    expect(cluster.gate()?.state).toBe('Waiting');
    expect(cluster.status()?.message).toMatch(
      /namespace is (no longer )?connected/,
    );
    expect(run.listAlarms()).toEqual([]);
    await run.toggleConnection();
    expect(cluster.gate()?.state).toBe('Approved');
  });
});

it('notices a kind that somebody else wrote', async () => {
  const { cluster, ...run } = await startRun({ isConnected: false });
  run.editStart({ kind: { name: 'connected' } });
  await cluster.settle();
  expect(JSON.stringify(run.listAlarms())).toContain('has no valid seal');
});

it('tells Argo who launched a connected run', async () => {
  const { workflow } = await startRun();
  expect(workflow().metadata.labels).toMatchObject({
    'workflows.argoproj.io/creator-preferred-username': 'ada',
  });
});
