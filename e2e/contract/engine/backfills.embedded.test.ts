import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  AgentWorkloadsClient,
  type BackfillView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { KubeConfig } from '@kubernetes/client-node';
import { afterAll, expect, it } from 'vitest';
import { IMAGE, shell, workflow } from '../argo/specs';
import { EmbeddedCluster } from '../EmbeddedCluster';
import { eventually, installCrds } from '../kubernetes/TestCluster';
import {
  aConnectedNamespace,
  connectCluster,
  KubeHttp,
  serveTestBackend,
  systemClock,
  type TestBackendOptions,
  type Workflow,
} from './backend';
import { SILENT } from './connect';

const CRON = { cluster: 'test', namespace: 'data', name: 'nightly' };
const ARGO = `/apis/argoproj.io/v1alpha1/namespaces/${CRON.namespace}`;
const WAIT_MS = 90_000;
/** Argo's own next run is half a day away. */
const HOUR = (new Date().getUTCHours() + 12) % 24;
const TIMES = [4, 3, 2].map(daysAgo => {
  const time = new Date(Date.now() - daysAgo * 86_400_000);
  time.setUTCHours(HOUR, 0, 0, 0);
  return time.toISOString().replace('.000', '');
});

const cleanUp: Array<() => Promise<unknown>> = [];
const titles: string[] = [];
afterAll(async () => {
  for (const undo of cleanUp.toReversed()) await undo();
});

async function startCluster(): Promise<{ path: string; admin: KubeHttp }> {
  const cluster = new EmbeddedCluster();
  const folder = await mkdtemp(join(tmpdir(), 'contract-backfills-'));
  cleanUp.push(
    () => rm(folder, { recursive: true, force: true }),
    () => cluster.stop(),
  );
  const path = join(folder, 'kubeconfig');
  const argo = { images: { [IMAGE]: { paths: {} } } };
  await writeFile(path, await cluster.start({ argo }));
  const config = new KubeConfig();
  config.loadFromFile(path);
  await installCrds(config);
  return { path, admin: new KubeHttp(() => config) };
}

/** Its caller is Grace, who is an operator. */
async function startBackend(path: string, db?: TestBackendOptions['db']) {
  const { namespace } = CRON;
  const operators = ['group:default/risk'];
  const { store, resolver, marker, apiFetch } = connectCluster({
    cluster: { name: CRON.cluster, access: { kind: 'kubeconfig', path } },
    namespaces: [],
    connections: [
      aConnectedNamespace({ namespace, showAllRuns: true, operators }),
    ],
    clusterTemplates: false,
    lease: { namespace, name: 'backfill-tests' },
    clock: systemClock,
    logger: SILENT,
  });
  const backend = await serveTestBackend({
    db,
    clock: systemClock,
    connection: { store, resolver, marker, apiFetch },
    backstage: {
      notifications: {
        send: async ({ payload }) => void titles.push(payload.title),
      },
    },
  });
  await Promise.all([backend.start(), store.start()]);
  const api = new AgentWorkloadsClient({
    discoveryApi: { getBaseUrl: async () => backend.url },
  });
  let stopped: Promise<void> | undefined;
  const stop = () => (stopped ??= backend.stop().then(() => store.stop()));
  cleanUp.push(stop);
  return {
    api,
    stop,
    db: backend.services.db,
    until: (what: string, test: (backfill: BackfillView) => unknown) =>
      eventually(
        what,
        async () => {
          const list = await api
            .listCronWorkflowBackfills(CRON)
            .catch(() => undefined);
          return list?.items.find(test);
        },
        WAIT_MS,
      ),
  };
}

it('gives each run its time, and continues after a restart without repeating one', async () => {
  const { path, admin } = await startCluster();
  const create = (at: string, body: object) =>
    admin.request({ method: 'POST', path: at, body });
  await create('/api/v1/namespaces', { metadata: { name: CRON.namespace } });
  // Only the failing step has a pod, because this cluster has no bucket for a log.
  const when = `'{{workflow.scheduledTime}}' == '${TIMES[1]}'`;
  const steps = [
    [{ name: 'work', template: 'work' }],
    [{ name: 'fail', template: 'fail', when }],
  ];
  await create(`${ARGO}/cronworkflows`, {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'CronWorkflow',
    metadata: { name: CRON.name },
    spec: {
      schedules: [`0 ${HOUR} * * *`],
      concurrencyPolicy: 'Forbid',
      failedJobsHistoryLimit: 10,
      successfulJobsHistoryLimit: 10,
      workflowSpec: workflow([
        { name: 'main', steps },
        { name: 'work', suspend: { duration: '2' } },
        { name: 'fail', ...shell('false') },
      ]),
    },
  });
  const first = await startBackend(path);
  cleanUp.unshift(() => first.db.destroy());
  await eventually(
    'the backfill is accepted',
    () =>
      first.api
        .backfillCronWorkflow(
          CRON,
          { times: TIMES },
          { idempotencyKey: 'the-same-key' },
        )
        .catch(() => undefined),
    WAIT_MS,
  );
  await first.until('a time has started', ({ times }) => times[0]?.run);
  await first.stop();

  const second = await startBackend(path, first.db);
  const ended = await second.until('it has ended', each => each.finishedAt);
  expect(ended).toMatchObject({
    state: 'Completed',
    times: [
      { state: 'Succeeded' },
      { state: 'Failed' },
      { state: 'Succeeded' },
    ],
  });
  const { items } = await admin.request<{ items: Workflow[] }>({
    method: 'GET',
    path: `${ARGO}/workflows`,
  });
  const runs = items
    .map(({ metadata, status }) => [
      metadata.annotations?.['workflows.argoproj.io/scheduled-time'],
      status?.startedAt,
      status?.finishedAt,
    ])
    .sort();
  expect(runs.map(([time]) => time)).toEqual(TIMES);
  const moments = runs.flatMap(([, ...startAndEnd]) => startAndEnd);
  expect(moments).toEqual(moments.toSorted());
  await expect
    .poll(() => titles.filter(title => title.startsWith('Backfill')))
    .toEqual(['Backfill completed: nightly']);
});
