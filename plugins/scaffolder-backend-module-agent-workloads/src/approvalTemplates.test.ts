import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  coreServices,
  createBackendModule,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import {
  createTemplateAction,
  scaffolderActionsExtensionPoint,
} from '@backstage/plugin-scaffolder-node';
import { parse } from 'yaml';
import { aScaffolder } from './__testUtils__/aScaffolder';
import { eventually } from './__testUtils__/eventually';

const read = (name: string) => {
  const file = `../../../examples/approvals/templates/${name}.yaml`;
  return parse(readFileSync(join(__dirname, file), 'utf8'));
};
const question = read('question');
const [approval] = question.spec.steps;

const [action] = approval.input.actions;
/** The portal's answer. Only `state` changes. */
const answer = {
  state: 'Waiting',
  message: 'The request still needs 1 approval',
  by: ['user:default/petra'],
  proposal: {
    confidence: 1,
    actions: [{ ...action, parameters: { gigabytes: 100 } }],
    questions: approval.input.questions,
  },
  actions: [{ ...action, parameters: { gigabytes: 40 } }],
  answers: { region: 'us-east' },
  workload: { cluster: 'a', namespace: 'b', name: 'c', uid: 'uid-1' },
};
const PREVIEW = { name: 'c', terms: {}, problems: [], warnings: [] };

const portal = createBackendPlugin({
  pluginId: 'agent-workloads',
  register: reg =>
    reg.registerInit({
      deps: { http: coreServices.httpRouter },
      async init({ http }) {
        http.use(({ query }, res) => {
          res.json(query.dryRun ? PREVIEW : answer);
        });
      },
    }),
});

let counted = 0;
const counting = createBackendModule({
  pluginId: 'scaffolder',
  moduleId: 'counting',
  register: reg =>
    reg.registerInit({
      deps: { actions: scaffolderActionsExtensionPoint },
      async init({ actions }) {
        const handler = async () => {
          counted += 1;
        };
        actions.addActions(createTemplateAction({ id: 'test:count', handler }));
      },
    }),
});

let scaffolder: Awaited<ReturnType<typeof aScaffolder>>;
beforeAll(async () => {
  const steps = [
    { id: 'before', action: 'test:count' },
    ...question.spec.steps,
  ];
  const template = { ...question, spec: { ...question.spec, steps } };
  template.metadata.namespace = 'default';
  scaffolder = await aScaffolder([template], [counting, portal]);
}, 60_000);
afterAll(() => scaffolder.stop());

/** The last event of a task that has ended. */
const endOf = (id: string) =>
  eventually(async () => {
    const events = await scaffolder.call(`/tasks/${id}/events`);
    const last = events.at(-1);
    return last.type === 'completion' && last.body;
  });

it('continues the same task after the approval, with what is approved', async () => {
  const { id } = await scaffolder.call('/tasks', {
    templateRef: 'template:default/approval-question',
    values: { name: 'orders', gigabytes: 100 },
  });
  const { error } = await endOf(id);
  expect(error.message).toContain(
    'This task waits. The request still needs 1 approval',
  );

  answer.state = 'Approved';
  await scaffolder.call(`/tasks/${id}/retry`, {});
  const { output } = await endOf(id);
  expect(output.text[0].content.replace(/\s+/g, ' ')).toContain(
    'The database **orders** is created in us-east with 40 GB.',
  );
  expect(counted).toBe(1);
});

it.each([
  ['one-person', { size: 'large' }],
  ['two-teams', { amount: 240 }],
  ['question', { gigabytes: 100 }],
])('can try the template %s without a decision', async (name, values) => {
  const { log, steps } = await scaffolder.call('/dry-run', {
    template: read(name),
    values: { name: 'orders', ...values },
    directoryContents: [],
  });
  expect(
    log.map(({ body }: { body: { status?: string } }) => body.status),
  ).not.toContain('failed');
  expect(steps).toHaveLength(2);
});
