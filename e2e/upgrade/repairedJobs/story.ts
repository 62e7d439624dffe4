import { setTimeout as sleep } from 'node:timers/promises';
import type {
  RequestResult,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { hasEnded, isWaiting, type People, type Person } from '../../Person';
import { findOutsideRun } from '../connectedRuns/story';

/** Petra's group owns it, and is its operator. */
export const DATA = { cluster: 'embedded', namespace: 'team-data' };
const DATA_ARGO = `/apis/argoproj.io/v1alpha1/namespaces/${DATA.namespace}`;

/** The names of CronWorkflows. Only the import has a gate. */
export const FAILING_JOB = 'nightly-sync';
export const REPAIRED_JOB = 'nightly-cleanup';
export const GATED_JOB = 'nightly-import';

/** The names of Workflows. */
export const FAILING_RUN = `${FAILING_JOB}-1798761600`;
const REPAIRED_RUN = `${REPAIRED_JOB}-1798761600`;
const REPEATED_RUN = `${GATED_JOB}-1798761600`;
const RETRIED_RUN = `${GATED_JOB}-1798848000`;

/** The step `connect` fails until `fixJob` has created the job's ConfigMap. */
function buildSpec(job: string): object {
  const image = 'busybox:1.37';
  const steps = [
    'prepare',
    'connect',
    ...(job === GATED_JOB ? ['approve'] : []),
    'copy',
  ];
  const connect = 'echo "Database: ${DATABASE:-missing}"; test -n "$DATABASE"';
  return {
    entrypoint: 'main',
    templates: [
      { name: 'main', steps: steps.map(name => [{ name, template: name }]) },
      { name: 'prepare', container: { image, command: ['echo', 'Prepared'] } },
      {
        name: 'connect',
        container: {
          image,
          command: ['sh', '-c', connect],
          envFrom: [{ configMapRef: { name: job, optional: true } }],
        },
      },
      { name: 'approve', suspend: {} },
      { name: 'copy', container: { image, command: ['echo', 'Copied'] } },
    ],
  };
}

export const fixJob = (cluster: EmbeddedApi, job: string): Promise<void> =>
  cluster.create(`/api/v1/namespaces/${DATA.namespace}/configmaps`, {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: job },
    data: { DATABASE: 'orders' },
  });

/** Returns what a person was told about a job. */
export async function listJobNotifications(
  person: Person,
  job: string,
): Promise<object[]> {
  const response = await person.ask(
    `/notifications/notifications?search=${job}`,
  );
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()).notifications;
}

/** Waits for the workload of the run that an operator has started. */
async function findNewRun(
  { client }: Person,
  { workload, message }: RequestResult,
): Promise<WorkloadRef> {
  if (!workload) throw new Error(`No run has started: ${message}`);
  for (;;) {
    const { items } = await client.listWorkloads(DATA);
    if (items.some(({ name }) => name === workload))
      return { ...DATA, name: workload };
    await sleep(500);
  }
}

/** Selects Run now. Only the first call for a job starts a run. */
export async function runJobOnce(
  operator: Person,
  job: string,
): Promise<WorkloadRef> {
  const result = await operator.client.runCronWorkflow(
    { ...DATA, name: job },
    { idempotencyKey: job },
  );
  return findNewRun(operator, result);
}

/** Creates what Argo would, so that it needn't wait for a scheduled time. */
async function failRun(
  person: Person,
  cluster: EmbeddedApi,
  job: string,
  name: string,
): Promise<WorkloadRef> {
  await cluster.create(`${DATA_ARGO}/workflows`, {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Workflow',
    metadata: { name, labels: { 'workflows.argoproj.io/cron-workflow': job } },
    spec: buildSpec(job),
  });
  const run = await findOutsideRun(person, name, DATA);
  await person.until(run, hasEnded);
  return run;
}

/**
 * Leaves three CronWorkflows whose runs have failed. One still fails after Petra's Retry, and her Run now has repaired
 * another. For the third, her Run now, Run again and Retry all wait at a gate.
 */
export async function repairJobs(
  { petra }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  const { client } = petra;
  await cluster.create('/api/v1/namespaces', {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: DATA.namespace },
  });
  for (const name of [FAILING_JOB, REPAIRED_JOB, GATED_JOB])
    await cluster.create(`${DATA_ARGO}/cronworkflows`, {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'CronWorkflow',
      metadata: { name },
      spec: {
        schedules: ['0 6 29 2 *'],
        timezone: 'Etc/UTC',
        workflowSpec: buildSpec(name),
      },
    });

  const failing = await failRun(petra, cluster, FAILING_JOB, FAILING_RUN);
  await failRun(petra, cluster, REPAIRED_JOB, REPAIRED_RUN);
  const repeated = await failRun(petra, cluster, GATED_JOB, REPEATED_RUN);
  const retried = await failRun(petra, cluster, GATED_JOB, RETRIED_RUN);
  while ((await listJobNotifications(petra, FAILING_JOB)).length === 0)
    await sleep(2_000);

  await client.retryRun(failing, { attempt: 1 });
  await petra.until(failing, run => run.attempt === 2 && hasEnded(run));

  await fixJob(cluster, REPAIRED_JOB);
  const repair = await runJobOnce(petra, REPAIRED_JOB);
  const { state, message } = await petra.until(repair, hasEnded);
  if (state !== 'Completed') throw new Error(`The repair failed: ${message}`);

  await fixJob(cluster, GATED_JOB);
  await client.retryRun(retried, { attempt: 1 });
  const again = await client.runAgain(repeated, { attempt: 1, specDigest: '' });
  for (const run of [
    retried,
    await findNewRun(petra, again),
    await runJobOnce(petra, GATED_JOB),
  ])
    await petra.until(run, isWaiting);
}
