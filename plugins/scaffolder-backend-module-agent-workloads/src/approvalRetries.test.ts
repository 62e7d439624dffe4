import { once } from 'node:events';
import {
  coreServices,
  createBackendModule,
  createBackendPlugin,
  type DatabaseService,
  type SchedulerService,
} from '@backstage/backend-plugin-api';
import { mockCredentials } from '@backstage/backend-test-utils';
import {
  createTemplateAction,
  scaffolderActionsExtensionPoint,
} from '@backstage/plugin-scaffolder-node';
import { aScaffolder } from './__testUtils__/aScaffolder';
import { eventually } from './__testUtils__/eventually';
import { withRecoveryFlag } from './__testUtils__/withRecoveryFlag';
import { TaskTable } from './resume/TaskTable';

jest.setTimeout(60_000);

const ACTIONS = [{ id: 'go', title: 'Go on' }];
const HELD = { isHeld: true, message: 'Emergency stop', actions: [] };
const REVOKED = { state: 'Failed', message: 'Revoked' };

const anApproval = (id: string) => ({
  id,
  if: `\${{ not parameters.skips.${id} }}`,
  action: 'agent-workload:approval',
  input: { title: id, actions: ACTIONS },
});
const TEMPLATE = {
  apiVersion: 'scaffolder.backstage.io/v1beta3',
  kind: 'Template',
  metadata: { namespace: 'default', name: 'asks' },
  spec: {
    type: 'test',
    steps: [
      anApproval('budget'),
      { id: 'order', action: 'test:record' },
      anApproval('security'),
      { id: 'create', action: 'test:record' },
      { id: 'expose', action: 'test:record' },
    ],
  },
};

interface World {
  /** What differs from a usable approval, by step. */
  answers: Record<string, object>;
  create: 'fails' | 'succeeds' | 'waits';
  asked: string[];
  ran: string[];
}
let world: World;
beforeEach(() => {
  world = { answers: {}, create: 'fails', asked: [], ran: [] };
});

const portal = createBackendPlugin({
  pluginId: 'agent-workloads',
  register: reg =>
    reg.registerInit({
      deps: { http: coreServices.httpRouter },
      async init({ http }) {
        http.use(async (req, res) => {
          if (req.method === 'POST') {
            const { title: name } = JSON.parse((await req.toArray()).join(''));
            world.asked.push(name);
            res.json({ workload: { cluster: 'a', namespace: 'b', name } });
            return;
          }
          const [, , , , name = ''] = req.path.split('/');
          res.json({
            state: 'Approved',
            message: 'Approved',
            by: [],
            actions: ACTIONS,
            answers: {},
            proposal: { confidence: 1, actions: ACTIONS },
            ...world.answers[name],
          });
        });
      },
    }),
});

/** The scaffolder's own services. */
let knex: Awaited<ReturnType<DatabaseService['getClient']>>;
let scheduler: SchedulerService;

const recorder = createBackendModule({
  pluginId: 'scaffolder',
  moduleId: 'recorder',
  register: reg =>
    reg.registerInit({
      deps: {
        actions: scaffolderActionsExtensionPoint,
        database: coreServices.database,
        scheduler: coreServices.scheduler,
      },
      async init({ actions, ...services }) {
        knex = await services.database.getClient();
        scheduler = services.scheduler;
        actions.addActions(
          createTemplateAction({
            id: 'test:record',
            async handler({ step: { id = '' } = {}, signal }) {
              world.ran.push(id);
              if (id !== 'create') return;
              if (world.create === 'fails') throw new Error('It failed');
              if (world.create === 'waits' && signal && !signal.aborted)
                await once(signal, 'abort');
            },
          }),
        );
      },
    }),
});

let scaffolder: Awaited<ReturnType<typeof aScaffolder>>;
beforeAll(async () => {
  scaffolder = await aScaffolder(
    [
      TEMPLATE,
      withRecoveryFlag(TEMPLATE),
      {
        ...TEMPLATE,
        metadata: { namespace: 'default', name: 'empty' },
        spec: { type: 'test', steps: [] },
      },
    ],
    [portal, recorder],
  );
});
afterAll(() => scaffolder.stop());

async function start(skips = {}, template = 'asks'): Promise<string> {
  const templateRef = `template:default/${template}`;
  return (await scaffolder.call('/tasks', { templateRef, values: { skips } }))
    .id;
}

/** Waits for the end of a run, and returns its error and the steps that it started. */
async function finish(id: string) {
  await eventually(async () =>
    /failed|completed/.test((await scaffolder.call(`/tasks/${id}`)).status),
  );
  const events = await scaffolder.call(`/tasks/${id}/events`);
  return { error: events.at(-1).body.error?.message, ran: world.ran.splice(0) };
}

async function retry(id: string, path = `/tasks/${id}/retry`) {
  expect(await scaffolder.call(path, {})).toEqual({ id });
  return finish(id);
}

async function aFailedTask(skips = {}, template = 'asks'): Promise<string> {
  const id = await start(skips, template);
  expect(await finish(id)).toEqual({
    error: 'It failed',
    ran: ['order', 'create'],
  });
  return id;
}

/** Stores the task's state as a later Backstage might. */
async function rewriteState(
  id: string,
  rewrite: (state: { steps: object }) => object,
): Promise<void> {
  const row = await knex('tasks').where({ id }).first();
  const state = JSON.stringify(rewrite(JSON.parse(row.state).state));
  await knex('tasks').where({ id }).update({ state });
}

const refusedWith = (text: string) => ({
  error: expect.stringContaining(text),
  ran: [],
});

describe('Retry of a task that has passed its approval steps', () => {
  it.each([
    ['budget', 'asks'],
    ['security', 'asks'],
    ['budget', 'asks-flagged'],
  ])(
    'runs nothing while %s of %s is held, and only the remaining steps afterwards',
    async (step, template) => {
      const id = await aFailedTask({}, template);
      world.answers = { [step]: HELD };
      expect(await retry(id)).toEqual(refusedWith('held. Emergency stop'));

      Object.assign(world, { answers: {}, create: 'succeeds' });
      expect(await retry(id)).toEqual({ ran: ['create', 'expose'] });
      expect(world.asked).toEqual(['budget', 'security']);
    },
  );

  it('runs nothing after a cancellation and a revocation', async () => {
    world.create = 'waits';
    const id = await start();
    await eventually(() => world.ran.includes('create'));
    const { error } = await scaffolder.call(`/tasks/${id}/retry`, {});
    expect(error.name).toBe('ConflictError');
    await scaffolder.call(`/tasks/${id}/cancel`, {});
    await finish(id);

    world.answers = { budget: REVOKED };
    expect(await retry(id)).toEqual(refusedWith('Revoked'));
  });

  it('checks again each time, however the path is spelled', async () => {
    const id = await aFailedTask();
    for (const path of [
      `/tasks/${id}/retry/`,
      `/TASKS/${id}/Retry`,
      `/tasks/${id.replace('-', '%2D')}/retry?`,
    ]) {
      world.answers = { budget: HELD };
      expect(await retry(id, path)).toEqual(refusedWith('held'));
      world.answers = {};
      expect(await retry(id)).toEqual({ error: 'It failed', ran: ['create'] });
    }
  });

  it('ignores a skipped approval step, and leaves a completed task as it is', async () => {
    const id = await aFailedTask({ security: true });
    Object.assign(world, { answers: { security: HELD }, create: 'succeeds' });
    expect(await retry(id)).toEqual({ ran: ['create', 'expose'] });

    world.answers = { budget: REVOKED };
    expect(await retry(id)).toEqual({ ran: [] });
  });

  it('is refused if the steps cannot be reset', async () => {
    const id = await aFailedTask();
    const reset = jest.spyOn(TaskTable.prototype, 'resetApprovalSteps');
    reset.mockRejectedValueOnce(new Error('Connection lost'));
    const failed = await scaffolder.call(`/tasks/${id}/retry`, {});
    // As with a custom task broker.
    reset.mockResolvedValueOnce(undefined);
    const missing = await scaffolder.call(`/tasks/${id}/retry`, {});
    reset.mockRestore();
    expect(failed.error.message).toBe('Connection lost');
    expect(missing.error.message).toContain('custom task broker');
    expect(await finish(id)).toEqual({ error: 'It failed', ran: [] });
  });

  it.each<[string, Parameters<typeof rewriteState>[1]]>([
    ['another key', ({ steps }) => ({ state: { stepStates: steps } })],
    ['another envelope', state => ({ version: 2, data: state })],
    ['a list', ({ steps }) => ({ state: { steps: Object.entries(steps) } })],
    [
      'another status',
      () => ({ state: { steps: { budget: { status: 'done' } } } }),
    ],
  ])('is refused if the state has %s', async (_, rewrite) => {
    const id = await aFailedTask();
    await rewriteState(id, rewrite);
    const { error } = await scaffolder.call(`/tasks/${id}/retry`, {});
    expect(error.message).toContain('until Agent Workloads is upgraded');
    expect(await finish(id)).toEqual({ error: 'It failed', ran: [] });
  });

  it('accepts the state of Backstage 1.53 and 1.54, which has only checkpoints', async () => {
    const id = await aFailedTask();
    await rewriteState(id, state => ({
      state: { ...state, steps: undefined },
    }));
    expect(await retry(id)).toEqual({
      error: 'It failed',
      ran: ['order', 'create'],
    });
  });

  it('still answers 404 for an unknown task', async () => {
    const { response } = await scaffolder.call('/tasks/unknown/retry', {});
    expect(response.statusCode).toBe(404);
  });
});

it('continues a task with an unknown state that has passed no approval step', async () => {
  world.answers = { budget: HELD };
  const id = await start();
  await finish(id);
  await rewriteState(id, state => ({ state: { ...state, version: 2 } }));
  Object.assign(world, { answers: {}, create: 'succeeds' });
  expect(await retry(id)).toEqual({ ran: ['order', 'create', 'expose'] });
});

describe('a task that another replica left behind', () => {
  async function anAbandonedTask(template = 'asks'): Promise<string> {
    const id = await aFailedTask({}, template);
    const secrets = {
      __initiatorCredentials: JSON.stringify(mockCredentials.user()),
    };
    await knex('tasks')
      .where({ id })
      .update({ status: 'processing', secrets: JSON.stringify(secrets) });
    // A crashed run leaves no completion. With one, the next worker would stop watching for a cancellation.
    await knex('task_events')
      .where({ task_id: id, event_type: 'completion' })
      .delete();
    return id;
  }

  /** Writes what Backstage's recovery does, without waiting for its timer. */
  async function recover(id: string, recoverStrategy = 'none') {
    await knex('task_events').insert({
      task_id: id,
      event_type: 'recovered',
      body: JSON.stringify({ recoverStrategy }),
    });
    await knex('tasks').where({ id }).update({ status: 'open' });
    // Any new task wakes the worker.
    await start({}, 'empty');
    return finish(id);
  }

  it.each([
    ['asks', 'none'],
    ['asks-flagged', 'startOver'],
  ])(
    'checks the approvals of %s before it continues',
    async (template, strategy) => {
      const id = await anAbandonedTask(template);
      world.answers = { security: HELD };
      await scheduler.triggerTask('agent-workloads-reset-approval-steps');
      expect(await recover(id, strategy)).toEqual(refusedWith('held'));
    },
  );

  it('is cancelled if its state is unknown', async () => {
    const id = await anAbandonedTask();
    await rewriteState(id, ({ steps, ...others }) => ({
      state: { ...others, stepStates: steps },
    }));
    world.create = 'waits';
    const { error, ran } = await recover(id);
    expect(error).toContain('cancelled');
    expect(ran).not.toContain('expose');
  });

  it('is cancelled if it resumes without that check', async () => {
    const id = await anAbandonedTask();
    world.create = 'waits';
    const { error, ran } = await recover(id);
    expect(error).toContain('cancelled');
    expect(ran).not.toContain('expose');
  });
});
