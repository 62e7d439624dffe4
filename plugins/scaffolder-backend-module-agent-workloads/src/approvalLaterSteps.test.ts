import {
  coreServices,
  createBackendModule,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import {
  createTemplateAction,
  scaffolderActionsExtensionPoint,
} from '@backstage/plugin-scaffolder-node';
import { aScaffolder } from './__testUtils__/aScaffolder';
import { eventually } from './__testUtils__/eventually';
import { withRecoveryFlag } from './__testUtils__/withRecoveryFlag';

const ACTIONS = [{ id: 'go', title: 'Go on' }];
const APPROVED = 'steps.approval.output.decision';
const TEMPLATE = {
  apiVersion: 'scaffolder.backstage.io/v1beta3',
  kind: 'Template',
  metadata: { namespace: 'default', name: 'asks' },
  spec: {
    type: 'test',
    steps: [
      {
        id: 'approval',
        action: 'agent-workload:approval',
        input: { title: 'May it go on?', actions: ACTIONS },
      },
      ...[
        { id: 'create' },
        { id: 'on-failure', if: '${{ failure() }}' },
        { id: 'always', if: '${{ always() }}' },
        { id: 'guarded-on-failure', if: `\${{ failure() and ${APPROVED} }}` },
        { id: 'guarded-always', if: `\${{ always() and ${APPROVED} }}` },
      ].map(step => ({ ...step, action: 'test:record' })),
    ],
  },
};

const aWorld = () => ({
  state: 'Waiting',
  failingStep: '',
  canCancel: true,
  ran: [] as string[],
});
let world = aWorld();
beforeEach(() => {
  world = aWorld();
});

const portal = createBackendPlugin({
  pluginId: 'agent-workloads',
  register: reg =>
    reg.registerInit({
      deps: { http: coreServices.httpRouter },
      async init({ http }) {
        http.use(({ method }, res) => {
          if (method === 'GET' && world.state === 'unreadable')
            res.status(403).json({ error: { name: 'NotAllowedError' } });
          else
            res.json({
              workload: { cluster: 'a', namespace: 'b', name: 'c', uid: 'd' },
              state: world.state,
              message: 'The request still needs 1 approval',
              by: [],
              actions: ACTIONS,
              answers: {},
              proposal: { confidence: 1, actions: ACTIONS },
            });
        });
      },
    }),
});

const recorder = createBackendModule({
  pluginId: 'scaffolder',
  moduleId: 'recorder',
  register: reg =>
    reg.registerInit({
      deps: { actions: scaffolderActionsExtensionPoint },
      async init({ actions }) {
        actions.addActions(
          createTemplateAction({
            id: 'test:record',
            async handler({ step: { id = '' } = {} }) {
              world.ran.push(id);
              if (id === world.failingStep) throw new Error('It failed');
            },
          }),
        );
      },
    }),
});

/** Users may never cancel a task. */
const authorize = jest
  .fn()
  .mockImplementation(
    async (queries: { permission: { name: string } }[], { credentials }) =>
      queries.map(({ permission }) => {
        const isAllowed =
          permission.name !== 'scaffolder.task.cancel' ||
          (world.canCancel && credentials.principal.type === 'service');
        return { result: isAllowed ? 'ALLOW' : 'DENY' };
      }),
  );
const permissions = mockServices.permissions.mock({
  authorize,
  authorizeConditional: authorize,
});

let scaffolder: Awaited<ReturnType<typeof aScaffolder>>;
beforeAll(async () => {
  scaffolder = await aScaffolder(
    [TEMPLATE, withRecoveryFlag(TEMPLATE)],
    [portal, recorder, permissions.factory],
  );
}, 60_000);
afterAll(() => scaffolder.stop());

/** Starts or retries a task, and waits for its end. */
async function runTask(taskId?: string, template = 'asks') {
  const { id } = await scaffolder.call(
    taskId ? `/tasks/${taskId}/retry` : '/tasks',
    { templateRef: `template:default/${template}`, values: {} },
  );
  return eventually(async () => {
    const events = await scaffolder.call(`/tasks/${id}/events`);
    const { type, body } = events.at(-1);
    const log = JSON.stringify(events);
    return type === 'completion' && { id, log, error: body.error?.name };
  });
}

describe('steps with always() or failure()', () => {
  it.each([
    ['Approved', '', ['create', 'always', 'guarded-always']],
    ['Approved', 'create', TEMPLATE.spec.steps.slice(1).map(({ id }) => id)],
    ['Rejected', '', ['on-failure', 'always']],
  ])(
    'wait until the request is %s (failing step: "%s")',
    async (state, failingStep, ran) => {
      const { id, error, log } = await runTask();
      expect([error, world.ran]).toEqual(['UndecidedError', []]);
      // The task's page stops reading at the cancellation.
      expect(log).toMatch(
        /Cancelling this task.*Open the gate.*"type":"cancelled"/,
      );

      Object.assign(world, { state, failingStep });
      await runTask(id);
      expect(world.ran).toEqual(ran);
    },
    60_000,
  );

  it('also wait after a Retry that cannot read the decision', async () => {
    const { id } = await runTask();
    world.state = 'unreadable';
    const { log } = await runTask(id);
    expect(log).toContain("The decision can't be read");
    expect(world.ran).toEqual([]);
  }, 60_000);

  it('wait only in the documented form if the task cannot be cancelled, and the log says so', async () => {
    world.canCancel = false;
    const { id, log } = await runTask();
    expect(log).toContain(`and ${APPROVED}`);
    expect(world.ran.splice(0)).toEqual(['on-failure', 'always']);

    world.state = 'Approved';
    await runTask(id);
    expect(world.ran).toEqual(['create', 'guarded-always']);
  }, 60_000);
});

describe('without task recovery', () => {
  beforeAll(async () => {
    await scaffolder.stop();
    scaffolder = await aScaffolder(
      [TEMPLATE, withRecoveryFlag(TEMPLATE)],
      [portal, recorder, permissions.factory],
      { enabled: false },
    );
  }, 60_000);

  it.each(['asks', 'asks-flagged'])(
    'Retry of %s repeats the steps after a failure, and runs none once the task has completed',
    async template => {
      Object.assign(world, { state: 'Approved', failingStep: 'create' });
      const { id } = await runTask(undefined, template);
      Object.assign(world, { failingStep: '', ran: [] });
      expect((await runTask(id)).error).toBeUndefined();
      expect(world.ran.splice(0)).toEqual([
        'create',
        'always',
        'guarded-always',
      ]);

      // The second Retry follows a failure again, and the approval is revoked by then.
      for (const state of ['Approved', 'Failed']) {
        world.state = state;
        const { log } = await runTask(id);
        expect(log).toMatch(/has already completed.*select Start Over/);
        expect(world.ran).toEqual([]);
      }
    },
    60_000,
  );
});
