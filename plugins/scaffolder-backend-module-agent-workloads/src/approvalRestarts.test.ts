import { once } from 'node:events';
import {
  coreServices,
  createBackendModule,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import {
  createTemplateAction,
  scaffolderActionsExtensionPoint,
} from '@backstage/plugin-scaffolder-node';
import { aScaffolder } from './__testUtils__/aScaffolder';
import { eventually } from './__testUtils__/eventually';
import { withRecoveryFlag } from './__testUtils__/withRecoveryFlag';

/** Backstage runs this many tasks at once. */
const SLOTS = 10;
const ACTIONS = [{ id: 'go', title: 'Go on' }];

const aTemplate = (name: string, steps: object[]) => ({
  apiVersion: 'scaffolder.backstage.io/v1beta3',
  kind: 'Template',
  metadata: { namespace: 'default', name },
  spec: { type: 'test', steps },
});
const own = { action: 'test:act', input: { name: '${{ parameters.name }}' } };
const asking = {
  action: 'agent-workload:approval',
  input: { title: 'May it go on?', actions: ACTIONS },
};
const ASKS = aTemplate('asks', [
  { id: 'before', ...own },
  { id: 'approval', ...asking },
  { id: 'after', ...own },
]);
const TEMPLATES = [
  ASKS,
  withRecoveryFlag(ASKS),
  aTemplate('other', [{ id: 'meet', action: 'test:meet' }]),
];

/** Everything that a task does outside the scaffolder, in its order. */
const ACTS = ['before', 'ask', 'read', 'after'];
/** A process can be killed before and after each of them. A task with such a name waits there for its death. */
const POINTS = ACTS.flatMap(what => [`${what}-start`, `${what}-end`]);

/** What is outside the scaffolder. A killed process takes nothing back. */
const aWorld = () => ({
  approved: false,
  /** Names of tasks by the idempotency key of their request. */
  requests: new Map<string, string>(),
  /** Steps that have run, e.g. `request-1 before`. */
  ran: [] as string[],
  reached: new Set<string>(),
  death: new AbortController(),
  guests: 0,
});
let world = aWorld();

async function act(what: string, name: string, effect = () => {}) {
  const reach = async (point: string) => {
    if (name !== point || world.reached.has(point)) return;
    world.reached.add(point);
    await once(world.death.signal, 'abort');
    world.death.signal.throwIfAborted();
  };
  await reach(`${what}-start`);
  effect();
  await reach(`${what}-end`);
}

/** Its workloads have the names of their tasks. */
const portal = createBackendPlugin({
  pluginId: 'agent-workloads',
  register: reg =>
    reg.registerInit({
      deps: { http: coreServices.httpRouter },
      async init({ http }) {
        http.use(async (req, res) => {
          if (req.method === 'POST') {
            const { origin } = JSON.parse((await req.toArray()).join(''));
            const { name } = origin.parameters;
            const key = req.get('Idempotency-Key') ?? '';
            await act('ask', name, () => world.requests.set(key, name));
            res.json({
              workload: { cluster: 'a', namespace: 'b', name, uid: name },
            });
            return;
          }
          const [, , , , name = ''] = req.path.split('/');
          await act('read', name);
          res.json({
            state: world.approved ? 'Approved' : 'Waiting',
            message: 'The request still needs 1 approval',
            by: ['user:default/petra'],
            actions: ACTIONS,
            answers: {},
            proposal: { confidence: 1, actions: ACTIONS },
          });
        });
      },
    }),
});

const steps = createBackendModule({
  pluginId: 'scaffolder',
  moduleId: 'steps',
  register: reg =>
    reg.registerInit({
      deps: { actions: scaffolderActionsExtensionPoint },
      async init({ actions }) {
        actions.addActions(
          createTemplateAction({
            id: 'test:act',
            schema: { input: { name: z => z.string() } },
            async handler({ input: { name }, step: { id = '' } = {} }) {
              await act(id, name, () => world.ran.push(`${name} ${id}`));
            },
          }),
          createTemplateAction({
            id: 'test:meet',
            async handler() {
              world.guests += 1;
              await eventually(() => world.guests % SLOTS === 0);
            },
          }),
        );
      },
    }),
});

const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
type Database = Awaited<ReturnType<typeof databases.init>>;

/** A process with Backstage's scaffolder, on a database that others have used before. */
async function aProcess(database: Database) {
  const knex = database.withUserParams({});
  const { call, stop } = await aScaffolder(TEMPLATES, [
    mockServices.database.factory({ knex }),
    portal,
    steps,
  ]);
  const count = async (status: string): Promise<number> =>
    (await call(`/tasks?limit=1&status=${status}`)).totalTasks;
  return {
    /** Returns the ids of the tasks. */
    start: (template: string, names: string[]): Promise<string[]> =>
      Promise.all(
        names.map(async name => {
          const templateRef = `template:default/${template}`;
          return (await call('/tasks', { templateRef, values: { name } })).id;
        }),
      ),
    retry: (ids: string[]) =>
      Promise.all(ids.map(id => call(`/tasks/${id}/retry`, {}))),
    /** Waits until no task runs, and says how many ended in which way. */
    ends: () =>
      eventually(async () => {
        const running = (await count('open')) + (await count('processing'));
        if (running > 0) return false;
        const [failed, completed] = [count('failed'), count('completed')];
        return { failed: await failed, completed: await completed };
      }),
    /** Like `kill -9`: nothing that the process does from now on reaches the database. */
    async kill() {
      knex.client.acquireConnection = () => new Promise(() => {});
      world.death.abort();
      await stop();
    },
  };
}

beforeEach(() => {
  world = aWorld();
});
it('keeps 100 requests through three restarts, while other templates have all slots @exhaustive', async () => {
  const database = await databases.init('SQLITE_3');
  const names = Array.from({ length: 100 }, (_, at) => `request-${at}`);
  let scaffolder = await aProcess(database);
  const ids = await scaffolder.start('asks', names);
  expect(await scaffolder.ends()).toEqual({ failed: 100, completed: 0 });
  for (const restart of [1, 2, 3]) {
    await scaffolder.kill();
    scaffolder = await aProcess(database);
    // They end only if all of them run at the same time.
    await scaffolder.start('other', Array(SLOTS).fill('guest'));
    const completed = restart * SLOTS;
    expect(await scaffolder.ends()).toEqual({ failed: 100, completed });
  }
  world.approved = true;
  await scaffolder.retry(ids);
  expect(await scaffolder.ends()).toEqual({ failed: 0, completed: 130 });
  await scaffolder.kill();
  expect([...world.requests.values()].sort()).toEqual(names.sort());
  expect(world.ran.sort()).toEqual(
    names.flatMap(name => [`${name} after`, `${name} before`]).sort(),
  );
});

it.each([
  ['asks', ''],
  ['asks-flagged', ' @exhaustive'],
])(
  'continues %s after a kill at any point, and repeats only a step that the kill interrupted%s',
  async template => {
    const database = await databases.init('SQLITE_3');
    world.approved = true;
    const first = await aProcess(database);
    await first.start(template, POINTS);
    await eventually(() => world.reached.size === POINTS.length);
    await first.kill();
    await database('tasks').update({
      last_heartbeat_at: database.raw("datetime('now', '-1 hour')"),
    });
    // Backstage looks for lost tasks every ten seconds.
    const { setTimeout: wait } = globalThis;
    const timers = jest
      .spyOn(globalThis, 'setTimeout')
      .mockImplementation((then, ms) => wait(then, ms === 10_000 ? 100 : ms));
    const second = await aProcess(database);
    const completed = POINTS.length;
    expect(await second.ends()).toEqual({ failed: 0, completed });
    await second.kill();
    timers.mockRestore();
    expect([...world.requests.values()].sort()).toEqual([...POINTS].sort());
    // They had run, but Backstage did not know it yet.
    const repeated = ['before-end before', 'after-end after'];
    expect(world.ran.sort()).toEqual(
      POINTS.flatMap(name => [`${name} after`, `${name} before`])
        .concat(repeated)
        .sort(),
    );
  },
);
