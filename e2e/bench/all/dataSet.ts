import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  EnvironmentList,
  WorkloadPage,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ObjectStore } from '@agent-workloads/dev-cluster/src/store';
import {
  addCronWorkflow,
  addGate,
  addLongRun,
  addOutdatedCopy,
  addRuns,
  addTeam,
  addTemplates,
  RUNS_EACH,
} from './clusterObjects';
import type { Portal } from './Portal';
import {
  approve,
  aRerun,
  ask,
  JOBS,
  launch,
  REFUNDS,
  untilEnded,
  untilWaiting,
  type WaitingRun,
  YEARLY,
} from './runs';

/** The usual data set. The large one has ten times as much of each. */
const USUAL = {
  teams: 10,
  gates: 30,
  schedules: 30,
  environments: 20,
  steps: 100,
  attempts: 5,
  actions: 20,
  changedFiles: 25,
};
const LARGE_REQUESTS = 3;
/** By then, the backend has noted when it began to watch each namespace. */
const WATERMARK_MS = 3_000;

export const TEAM = { cluster: 'embedded', namespace: 'jobs-0' };
export const ENVIRONMENT = { cluster: 'embedded', namespace: 'team-first' };
export const CRON = { ...JOBS, kind: 'CronWorkflow', name: 'sync' };

/** What the cases need of a data set. */
export interface DataSet {
  scale: number;
  /** A request with many actions and changed files. */
  largeGate: WaitingRun;
  /** A run of the refund example that was approved and has completed. */
  approved: WaitingRun;
  /** A failed run with many attempts and steps. */
  repeated: WorkloadRef & { attempt: number };
  /** A completed run with many steps. */
  long: WorkloadRef;
  schedule: string;
}

export function anEnvironmentForm(namespace: string): object {
  return {
    ...ENVIRONMENT,
    namespace,
    title: `Environment ${namespace}`,
    owner: 'group:default/market-research',
    pipeline: 'none',
    s3: 'shared',
    postgres: 'none',
    browserless: 'none',
    litellm: 'none',
    delivery: 'apply',
  };
}

export function aPipelineForm(name: string): object {
  return {
    ...ENVIRONMENT,
    name,
    title: name,
    owner: 'group:default/market-research',
    propose: {
      image: 'node:26-slim',
      command: 'echo Proposed',
      model: false,
      internet: false,
    },
    act: { command: 'echo Sent', internet: false },
    parameters: [],
    mode: 'Manual',
    approvers: ['group:default/approvers'],
    requiredApprovals: 1,
    delivery: 'apply',
  };
}

/** Numbers from 0 to 1 that follow from the seed. */
function createRandom(seed: string): () => number {
  let count = 0;
  return () =>
    createHash('sha256').update(`${seed} ${count++}`).digest().readUInt32BE() /
    2 ** 32;
}

const range = (length: number) => Array.from({ length }, (_, index) => index);

function aLargeRequest(title: string, scale: number, random: () => number) {
  const toAmount = () => Math.ceil(random() * 900);
  const toDiff = (index: number) =>
    [
      `diff --git a/src/part${index}.ts b/src/part${index}.ts`,
      `--- a/src/part${index}.ts`,
      `+++ b/src/part${index}.ts`,
      '@@ -1,3 +1,3 @@',
      ` export const name = 'part${index}';`,
      `-export const limit = ${toAmount()};`,
      `+export const limit = ${toAmount() + 1000};`,
      ' export const isEnabled = true;\n',
    ].join('\n');
  return {
    title,
    approvers: ['group:default/approvers'],
    actions: range(USUAL.actions * scale).map(index => ({
      id: `refund-${index}`,
      kind: 'refund',
      title: `Refund order ${1000 + index}`,
      description: 'The parcel arrived damaged, and the customer sent photos.',
      destructive: false,
      parameters: { order: 1000 + index, amount: toAmount(), currency: 'EUR' },
    })),
    files: [
      {
        name: 'change.diff',
        text: range(USUAL.changedFiles * scale)
          .map(toDiff)
          .join(''),
      },
    ],
  };
}

async function addEnvironments(
  portal: Portal,
  store: ObjectStore,
  count: number,
): Promise<void> {
  const { namespace } = ENVIRONMENT;
  const error =
    (await portal.runTemplate(
      'pipeline-environment',
      anEnvironmentForm(namespace),
    )) ?? (await portal.runTemplate('new-pipeline', aPipelineForm('vouchers')));
  if (error) throw new Error(error);
  for (const index of range(count - 1))
    await addOutdatedCopy(store, namespace, `team-copy-${index}`);
  await portal.until<EnvironmentList>(
    'listEnvironments',
    { query: { outdated: true } },
    ({ items }) => items.length >= count - 1,
  );
}

async function addRepeatedRun(
  portal: Portal,
  attempts: number,
): Promise<DataSet['repeated']> {
  const body = { ...TEAM, objective: 'Wide', pipeline: { name: 'wide' } };
  const path = await launch(portal, body, 'petra');
  for (let attempt = 1; ; attempt++) {
    const run = await untilEnded(portal, path, attempt);
    if (attempt === attempts) return { ...path, attempt };
    await portal.request('runAgain', { path, body: aRerun(run) });
  }
}

/** Fills the product with `scale` times the usual data. */
export async function createDataSet(
  portal: Portal,
  store: ObjectStore,
  { scale, seed }: { scale: number; seed: string },
): Promise<DataSet> {
  const random = createRandom(seed);
  const patienceMs = scale * 60_000;
  const teams = range(USUAL.teams * scale).map(index => `jobs-${index}`);
  for (const namespace of teams) await addTeam(store, namespace);
  // The backend imports only ten of the runs that had ended before.
  await portal.until('getJob', {
    path: { ...CRON, namespace: teams.at(-1), name: 'nightly-0' },
  });
  await sleep(WATERMARK_MS);
  for (const namespace of teams) await addRuns(store, namespace, random);
  await addTemplates(store, TEAM.namespace, USUAL.steps * scale);
  await addLongRun(store, { ...TEAM, name: 'long' }, USUAL.steps * scale);
  await addCronWorkflow(store, CRON);
  const imported = USUAL.teams * scale * RUNS_EACH;
  await portal.until<WorkloadPage>(
    'listWorkloads',
    { query: { archived: true, limit: 1 } },
    ({ total }) => total > imported,
    patienceMs,
  );
  const [long] = (
    await portal.call<WorkloadPage>('listWorkloads', {
      query: { ...TEAM, archived: true, q: 'long' },
    })
  ).items;
  await addEnvironments(portal, store, USUAL.environments * scale);
  const repeated = await addRepeatedRun(portal, USUAL.attempts * scale);
  const approved = await approve(
    portal,
    await untilWaiting(
      portal,
      await launch(portal, {
        ...REFUNDS,
        approval: { approvers: ['user:default/petra'] },
      }),
    ),
    { selection: { answers: { voucher: false } } },
  );
  const schedules = range(USUAL.schedules * scale).map(at => `yearly-${at}`);
  for (const name of schedules)
    await portal.request('createSchedule', {
      as: 'rita',
      body: { launch: { ...REFUNDS, name }, timing: YEARLY },
    });
  const requests = [];
  for (const index of range(LARGE_REQUESTS))
    requests.push(
      await ask(portal, aLargeRequest(`Refunds ${index}`, scale, random)),
    );
  const gates = USUAL.gates * scale;
  for (const index of range(gates - LARGE_REQUESTS))
    await addGate(
      store,
      { namespace: TEAM.namespace, name: `hold-${index}` },
      `1.${Math.floor(random() * 100)}.${index}`,
    );
  await portal.until<WorkloadPage>(
    'listWorkloads',
    { as: 'adam', query: { limit: 1 } },
    ({ counts }) => counts.waitingForMe >= gates,
    patienceMs,
  );
  const [largeGate, schedule] = [requests[0], schedules[0]];
  if (!long || !largeGate || !schedule) throw new Error('The data is missing');
  const ref = { ...TEAM, name: long.name };
  return { scale, largeGate, approved, repeated, long: ref, schedule };
}
