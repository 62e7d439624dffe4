import type { Workflow } from '../domain/argo/types';
import { readWorkflow } from '../domain/run/readWorkflow';
import { aTemplate, aWorkflow } from '../../testUtils';
import { aCluster, launched, RUN } from '../../testUtils/reconcilerHarness';
import { RUN_KINDS } from '../domain/run/runKind';

const shutdownOf = (cluster: ReturnType<typeof aCluster>) =>
  cluster.store.workflows.get(RUN)?.spec.shutdown;

it('ends a run that somebody started again in Argo, and says so', async () => {
  const cluster = aCluster();
  cluster.store.put(launched());
  await cluster.settle();
  cluster.argo('failed');
  await cluster.settle();
  expect(cluster.condition('GateTampered')).toBeUndefined();
  cluster.argo('waiting');
  await cluster.settle();
  expect(shutdownOf(cluster)).toBe('Terminate');
  expect(cluster.status()?.phase).toBe('Failed');
  expect(cluster.condition('GateTampered')).toMatchObject({
    reason: 'RunRetried',
  });
});

it('stops a run whose gates the defaults of Argo would repeat, before the first gate', async () => {
  const cluster = aCluster();
  const template = cluster.store.put(aTemplate());
  cluster.store.put(launched());
  await cluster.settle();
  const run = cluster.argo('scraping');
  const stored = { ...template.spec, retryStrategy: { limit: 2 } };
  const status = { ...run.status, storedWorkflowTemplateSpec: stored };
  cluster.store.put<Workflow>({ ...run, status });
  await cluster.settle();
  expect(shutdownOf(cluster)).toBe('Stop');
});

it('gives the run the label by which a controller with an instanceID finds it', async () => {
  const cluster = aCluster();
  const label = { 'workflows.argoproj.io/controller-instanceid': 'team-a' };
  const template = aTemplate();
  const { metadata } = template;
  const labels = { ...metadata.labels, ...label };
  cluster.store.put({ ...template, metadata: { ...metadata, labels } });
  cluster.store.put(launched());
  await cluster.settle();
  const run = cluster.store.workflows.get(RUN);
  expect(run?.metadata.labels).toMatchObject(label);
});

it('says after some minutes that no controller takes the run', async () => {
  const cluster = aCluster();
  cluster.store.put(launched());
  await cluster.settle();
  expect(cluster.status()?.message).toBe('Argo has not started the run');
  const { requeueAt } = await cluster.pass();
  await cluster.clock.advance(
    (requeueAt?.getTime() ?? 0) - cluster.clock.now().getTime(),
  );
  await cluster.settle();
  expect(cluster.status()?.message).toMatch(/namespace install.*instanceID/);
});

it('passes on why a controller of Argo lets the run wait', async () => {
  const cluster = aCluster();
  cluster.store.put(launched());
  await cluster.settle();
  const run = cluster.store.workflows.get(RUN);
  if (!run) throw new Error('there is no run');
  const message = 'too many workflows are running';
  cluster.store.put<Workflow>({
    ...run,
    status: { phase: 'Pending', message },
  });
  await cluster.clock.advance(10 * 60_000);
  await cluster.settle();
  expect(cluster.status()?.message).toBe(
    `Argo has not started the run: ${message}`,
  );
});

it('sees the volumes of a step that another WorkflowTemplate brings', () => {
  const run = aWorkflow('waiting');
  const configMap = { name: '{{workflow.name}}-approved' };
  const act = { name: 'act', volumes: [{ name: 'in', configMap }] };
  const storedTemplates = { 'namespaced/shared/act': act };
  const status = { ...run.status, storedTemplates };
  const { mountedFiles } = readWorkflow(
    { ...run, status },
    { kind: RUN_KINDS.environment, prefix: '' },
  );
  expect(mountedFiles).toContain('approved');
});
