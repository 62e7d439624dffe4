/** Counts the SQL statements that finished tasks of the example templates cause, in Backstage's own scaffolder. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  coreServices,
  createBackendModule,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import type { Knex } from 'knex';
import { parse } from 'yaml';
import { aScaffolder } from '../../plugins/scaffolder-backend-module-agent-workloads/src/__testUtils__/aScaffolder';
import { eventually } from '../../plugins/scaffolder-backend-module-agent-workloads/src/__testUtils__/eventually';
import { withRecoveryFlag } from '../../plugins/scaffolder-backend-module-agent-workloads/src/__testUtils__/withRecoveryFlag';
import { checkLimit } from './checkLimit';

const SECONDS = 10;
const VALUES = {
  'one-person': { size: 'small' },
  question: { gigabytes: 100 },
  'two-teams': { amount: 240 },
};
const EXAMPLES = Object.entries(VALUES).map(([name, values]) => {
  const file = join(
    __dirname,
    `../../examples/approvals/templates/${name}.yaml`,
  );
  const template = parse(readFileSync(file, 'utf8'));
  template.metadata.namespace = 'default';
  return { template, values: { name: 'orders', ...values } };
});
/** As in 0.5.0. */
const FLAGGED = EXAMPLES.map(({ template, values }) => ({
  template: withRecoveryFlag(template),
  values,
}));

interface Request {
  description?: string;
  actions: object[];
  questions?: object[];
}

/** Stands in for the backend plugin, which has no part in the scaffolder's polls. */
const approvals = { state: 'Waiting', requests: [] as Request[] };
const approvalsPlugin = createBackendPlugin({
  pluginId: 'agent-workloads',
  register: reg =>
    reg.registerInit({
      deps: { http: coreServices.httpRouter },
      async init({ http }) {
        const { requests } = approvals;
        http.use(async (req, res) => {
          if (req.method === 'POST') {
            requests.push(JSON.parse((await req.toArray()).join('')));
            const name = String(requests.length - 1);
            res.json({ workload: { cluster: 'a', namespace: 'b', name } });
            return;
          }
          const request = requests[Number(req.path.split('/')[4])];
          const { description: summary, actions, questions } = request ?? {};
          res.json({
            state: approvals.state,
            message: '1 approval',
            by: [],
            actions,
            answers: { region: 'us-east' },
            proposal: { summary, confidence: 1, actions, questions },
          });
        });
      },
    }),
});

/** The values of each statement in the scaffolder's database. */
const statements: unknown[][] = [];
const counter = createBackendModule({
  pluginId: 'scaffolder',
  moduleId: 'counter',
  register: reg =>
    reg.registerInit({
      deps: { database: coreServices.database },
      async init({ database }) {
        const db: Knex = await database.getClient();
        db.on('query', ({ bindings = [] }) => statements.push(bindings));
      },
    }),
});

async function main(): Promise<void> {
  const { call } = await aScaffolder(
    [...EXAMPLES, ...FLAGGED].map(({ template }) => template),
    [approvalsPlugin, counter],
  );
  const start = (examples: typeof EXAMPLES): Promise<string[]> =>
    Promise.all(
      examples.map(async ({ template, values }) => {
        const templateRef = `template:default/${template.metadata.name}`;
        return (await call('/tasks', { templateRef, values })).id;
      }),
    );
  const [ours, flagged] = [await start(EXAMPLES), await start(FLAGGED)];
  const all = [...ours, ...flagged];

  async function measure(title: string, status: string): Promise<void> {
    for (const id of all)
      await eventually(
        async () => (await call(`/tasks/${id}`)).status === status,
      );
    // A task's last poll, a second later, finds its end.
    await sleep(2_000);
    statements.length = 0;
    await sleep(SECONDS * 1000);
    const countFor = (ids: unknown[]) =>
      statements.filter(values => values.some(each => ids.includes(each)))
        .length;
    const rateOf = (ids: string[]) => countFor(ids) / ids.length / SECONDS;
    console.log(
      `${title}: ${rateOf(ours).toFixed(
        1,
      )} statements a second for each task, and ${rateOf(flagged).toFixed(
        1,
      )} with EXPERIMENTAL_recovery (${
        statements.length - countFor(all)
      } others in ${SECONDS} s)`,
    );
    if (countFor(flagged) === 0)
      throw new Error(
        'The reference has no polls, so this count shows nothing',
      );
    checkLimit(rateOf(ours), 0, 'statements a second');
  }

  await measure('Waiting for approval', 'failed');
  approvals.state = 'Approved';
  for (const id of all) await call(`/tasks/${id}/retry`, {});
  await measure('Completed after Retry', 'completed');
  // The polls of the reference never end.
  process.exit();
}

void main();
