import { randomUUID } from 'node:crypto';
import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { Person } from '../../Person';
import { readCodeBlocks } from '../../readCodeBlocks';
import { ArgoNamespace } from './support/ArgoNamespace';
import { KubeApi } from './support/KubeApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import { until } from './support/until';
import type { Live } from './support/workloads';

const PORT = 25_197;
const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const WAIT_MS = 5 * MINUTE_MS;
/** A missed time is reported after 15 minutes. */
const LONG_WAIT_MS = 20 * MINUTE_MS;

const image = 'agent-workloads/busybox:1';
const shell = (script: string) => ({ image, command: ['sh', '-c', script] });
const main = (template: object, rest: object = {}, ...others: object[]) => ({
  entrypoint: 'main',
  templates: [{ name: 'main', ...template }, ...others],
  ...rest,
});
const loop = (step: object, script: string) =>
  main(
    { steps: [[{ name: 'load', template: 'load', ...step }]] },
    {},
    { name: 'load', container: shell(script) },
  );
const OK = { container: shell('true') };
const BROKEN: Record<string, object> = {
  'init-container': main({
    ...OK,
    initContainers: [{ name: 'migrate', ...shell('exit 3') }],
  }),
  'exit-handler': main(
    OK,
    { onExit: 'report' },
    { name: 'report', container: shell('exit 1') },
  ),
  'service-account': main(OK, { serviceAccountName: 'deleted' }),
  'output-file': main({
    ...OK,
    outputs: { parameters: [{ name: 'rows', valueFrom: { path: '/tmp/no' } }] },
  }),
  'loop-input': loop({ withParam: 'no list' }, 'true'),
  'every-item': loop(
    { withItems: ['eu', 'us'], continueOn: { failed: true } },
    'exit 1',
  ),
  'no-command': main({ container: { image, command: ['renamed'] } }),
  retries: main({ container: shell('exit 1'), retryStrategy: { limit: '1' } }),
  semaphore: main(OK, {
    synchronization: {
      semaphores: [{ configMapKeyRef: { name: 'gone', key: 'limit' } }],
    },
  }),
  'config-value': main(OK, {
    arguments: {
      parameters: [
        {
          name: 'url',
          valueFrom: { configMapKeyRef: { name: 'gone', key: 'url' } },
        },
      ],
    },
  }),
};

const team = new ArgoNamespace(`repairs-${Date.now().toString(36)}`);
const place = { cluster: CLUSTER, namespace: team.name };
let portal: PortalProcess;
/** She is in the group that owns the namespace, so she is its operator. */
let petra: Person;
/** Each job runs daily at this time, which is about to come. */
let tonightMs: number;

const night = (daysAgo: number) =>
  new Date(tonightMs - daysAgo * DAY_MS).toISOString().replace('.000', '');
const toRef = (name: string) =>
  ({ ...place, kind: 'CronWorkflow', name }) as const;

function aNightly(name: string, workflowSpec: object) {
  const time = new Date(tonightMs);
  return {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'CronWorkflow',
    metadata: { name },
    spec: {
      schedules: [`${time.getUTCMinutes()} ${time.getUTCHours()} * * *`],
      timezone: 'Etc/UTC',
      concurrencyPolicy: 'Forbid',
      workflowSpec,
    },
  };
}

const replaceSpec = (name: string, value: object) =>
  team.kubectl([
    'patch',
    'cronworkflow',
    name,
    '--type=json',
    '--patch',
    JSON.stringify([{ op: 'replace', path: '/spec/workflowSpec', value }]),
  ]);

const submit = (daysAgo: number) =>
  team.argo(
    'submit',
    '--from=cronwf/ledger',
    '--output=name',
    `--scheduled-time=${night(daysAgo)}`,
  );

function untilJob(
  name: string,
  isExpected: (job: JobView) => unknown,
  waitMs = WAIT_MS,
): Promise<JobView> {
  return until(
    `${name} is as expected`,
    async () => {
      const job = await petra.client.getJob(toRef(name));
      return isExpected(job) ? job : undefined;
    },
    waitMs,
  );
}

async function backfill(name: string, times: string[]) {
  await petra.client.backfillCronWorkflow(
    { ...place, name },
    { times },
    { idempotencyKey: randomUUID() },
  );
}

async function listMissing(name: string): Promise<Record<string, string>> {
  const { items } = await petra.client.listJobTimes(toRef(name), {});
  return Object.fromEntries(
    items
      .filter(({ state }) => state !== 'Succeeded')
      .map(({ time, state }) => [time, state]),
  );
}

async function listTitles(): Promise<string> {
  const response = await petra.ask(
    `/notifications?limit=50&search=${team.name}`,
  );
  const { notifications }: Live = await response.json();
  return notifications.map(({ payload }: Live) => payload.title).join('\n');
}

beforeAll(async () => {
  await team.create();
  await team.connect();
  const [settings = ''] = readCodeBlocks(
    'how-to/connect-a-namespace.md',
    'yaml',
  );
  const [connection] = parse(settings).agentWorkloads.connectedNamespaces;
  const rule = {
    name: 'production',
    beforeStart: true,
    match: { template: 'deploy' },
    approvers: connection.approvers,
  };
  await team.add({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'WorkflowTemplate',
    metadata: { name: 'deploy' },
    spec: main(OK),
  });
  portal = await PortalProcess.start(KubeApi.asAdmin(), PORT, {
    connectedNamespaces: [
      {
        ...connection,
        namespace: team.name,
        templates: [{ name: 'deploy' }],
        operators: ['{owner}'],
        approvalRules: [rule],
      },
    ],
  });
  petra = await Person.signIn(portal.url, 'petra');
  tonightMs = (Math.floor(Date.now() / MINUTE_MS) + 3) * MINUTE_MS;
  await team.add(
    aNightly('ledger', main({ container: shell('exit 1') })),
    ...Object.entries(BROKEN).map(([name, spec]) => aNightly(name, spec)),
  );
  await team.untilCompleted(await submit(2));
  await team.untilCompleted(await submit(1));
  // Under Forbid, this run costs the job its night.
  await replaceSpec('ledger', main({ suspend: { duration: '4m' } }));
  await submit(3);
});

afterAll(async () => {
  try {
    await portal?.stop();
  } finally {
    await team.remove();
  }
});

it(
  'reports ten broken jobs beside a start rule, and repairs each',
  { timeout: 2 * LONG_WAIT_MS },
  async () => {
    const names = Object.keys(BROKEN);
    for (const name of names) {
      await until(
        `Petra hears of ${name}`,
        async () => (await listTitles()).includes(`: ${name} in`),
        LONG_WAIT_MS,
      );
      const { state, message } = await petra.client.getJob(toRef(name));
      expect([name, state, message]).toEqual([
        name,
        expect.stringMatching(/Failing|CannotStart|Overdue/),
        expect.any(String),
      ]);
    }
    for (const name of names) {
      await replaceSpec(name, main(OK));
      await untilJob(name, ({ refusals }) => !refusals?.run);
      await backfill(name, [night(0)]);
    }
    for (const name of names)
      await untilJob(name, job => job.state === 'Healthy' && !job.missingCount);
  },
);

it(
  'makes a job whole with one backfill, after a missed night and two failed days',
  { timeout: 2 * LONG_WAIT_MS },
  async () => {
    const job = await untilJob(
      'ledger',
      each => each.missingCount === 3,
      LONG_WAIT_MS,
    );
    expect(job.state).toBe('Overdue');
    const missing = await listMissing('ledger');
    expect(missing).toEqual({
      [night(2)]: 'Failed',
      [night(1)]: 'Failed',
      [night(0)]: 'Missed',
    });
    await team.argo('delete', '--prefix=ledger');
    const checksTime = `case {{workflow.scheduledTime}} in ${Object.keys(
      missing,
    ).join('|')}) ;; *) exit 1;; esac`;
    await replaceSpec('ledger', main({ container: shell(checksTime) }));
    await backfill('ledger', Object.keys(missing));
    await untilJob('ledger', each => each.state === 'Healthy');
    expect(await listMissing('ledger')).toEqual({});
    const q = night(1).slice(0, 10);
    const { items } = await petra.client.listWorkloads({ ...place, q });
    expect(items.map(({ scheduledTime }) => scheduledTime)).toContain(night(1));
  },
);
