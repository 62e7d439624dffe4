import {
  mockCredentials,
  mockServices,
  TestDatabases,
} from '@backstage/backend-test-utils';
import type { ApprovedAction } from '../domain/actions/actionRecords';
import { DatabaseHistory } from '../storage/history/DatabaseHistory';
import { aGate, aWorkload, FakeClock } from '../../testUtils';
import { aBackstage } from './__testUtils__/aBackstage';
import { ActionRunner } from './ActionRunner';
import type { InvocationResult } from './BackstageActions';
import type { ExecutionServices } from './ExecutionServices';
import { ApproverCredentials } from './ApproverCredentials';
import type { TaskResult } from './ScaffolderTemplates';
import {
  HEARTBEAT_TTL_MS,
  toGateKey,
  ActionStore,
} from '../storage/ActionStore';
import { SILENT_LOGGER } from '../../testUtils/backstageStubs';
import { createTestBackend } from '../../testUtils/createTestBackend';

const [ADAM, PETRA] = ['user:default/adam', 'user:default/petra'];
const anAction = (id: string, more: Partial<ApprovedAction> = {}) => ({
  id,
  title: id,
  use: 'test:act',
  input: { id },
  idempotent: false,
  ...more,
});
const aTemplate = (id: string) =>
  anAction(id, {
    use: 'scaffolder:execute-template',
    template: 'template:default/db',
  });

class Killed extends Error {}

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
describe.each(databases.eachSupportedId())('ActionRunner on %p', database => {
  const clock = new FakeClock();
  let actionStore: ActionStore;
  let gates = 0;
  beforeAll(async () => {
    const knex = await databases.init(database);
    await DatabaseHistory.create(mockServices.database({ knex }));
    actionStore = createTestBackend({ db: knex, clock }).services.execution
      .actionStore;
  });

  /** A gate that `by` has approved, and the Backstage around it. */
  async function approved(actions: ApprovedAction[], by = ADAM) {
    gates += 1;
    const place = {
      cluster: 'embedded',
      namespace: 'b',
      name: 'c',
      workloadUid: 'd',
      workflowUid: `run-${gates}`,
      nodeId: 'gate',
    };
    await actionStore.registerGate(place, { uses: {} });
    await actionStore.enqueue(place, {
      actions: actions.map((action, index) => ({ action, index })),
      by,
    });
    const gate = toGateKey(place);
    const world = {
      ran: [] as string[],
      isOpen: true,
      mayRun: (_who: string) => true,
      catalog: aBackstage({ db: {} }).registry.templates,
      answer: (): InvocationResult | Promise<InvocationResult> => ({
        kind: 'done',
        output: { taskId: 'task' },
      }),
      task: { state: 'done' } as TaskResult | undefined,
    };
    const whoOf = ({ principal }: { principal: unknown }) =>
      Object(principal).userEntityRef ?? 'portal';

    /** It dies before its call number `life` to the outside, or after the one before. Then nothing has an effect. */
    function aReplica({
      signedIn = '',
      life = Infinity,
      tokenSeconds = 3600,
    } = {}) {
      let left = life;
      const breathe = () => {
        left -= 1;
        if (left < 0) throw new Killed();
      };
      const mortal = <T extends object>(target: T): T =>
        new Proxy(target, {
          get: (_, name) => {
            const part = Reflect.get(target, name);
            if (typeof part !== 'function') return mortal(Object(part));
            return async (...input: unknown[]) => {
              breathe();
              const result = await part.apply(target, input);
              breathe();
              return result;
            };
          },
        });
      const registry = {
        isVisibleTo: async () => true,
        async invoke(_use: string, { id }: { id: string }, credentials: never) {
          world.ran.push(`${id} by ${whoOf(credentials)}`);
          return world.answer();
        },
        templates: {
          describe: (ref: string) => world.catalog.describe(ref),
          mayRun: async (_: string, who: never) => world.mayRun(whoOf(who)),
          getTaskResult: async () => world.task,
        },
      };
      const approverCredentials = new ApproverCredentials(clock);
      const signIn = (user: string) =>
        approverCredentials.set(gate, {
          user,
          credentials: {
            ...mockCredentials.user(user),
            expiresAt: new Date(clock.now().getTime() + tokenSeconds * 1000),
          },
        });
      if (signedIn) signIn(signedIn);
      const runner = new ActionRunner({
        execution: mortal({
          actionStore,
          registry,
        }) as unknown as ExecutionServices,
        admit: async () => ({ result: 'allow' }),
        assertEvidenceUnchanged: async () => {},
        liveWorkloads: {
          readUncached: async () => ({
            workload: aWorkload(),
            status: {},
            stopping: !world.isOpen,
            gates: () => [
              {
                trusted: aGate({
                  ...place,
                  resolution: { state: 'Approved', by: [by], at: '', mac: '' },
                }),
              },
            ],
          }),
        },
        withoutPeople: { actions: ['test:act'], templates: [] },

        approverCredentials,
        clock,
        logger: SILENT_LOGGER,
        auth: mockServices.auth(),
        auditor: {
          createEvent: async () => ({ async success() {}, async fail() {} }),
        },
      });
      const go = async () => {
        while (await runner.reconcileGate(gate));
      };
      return {
        go,
        async continue(user: string) {
          if (await actionStore.continue(gate, user)) signIn(user);
          await go();
        },
      };
    }
    const items = async () => (await actionStore.getByGate(gate))?.items ?? [];
    const states = async () => (await items()).map(({ state }) => state);
    return Object.assign(world, { aReplica, items, states, gate });
  }

  const tag = database === 'SQLITE_3' ? '' : ' @exhaustive';
  it(`runs nothing twice and loses nothing, wherever 300 kills come${tag}`, async () => {
    let kills = 0;
    for (let round = 0; kills < 300; round += 1) {
      const again = anAction('again', { idempotent: true });
      const world = await approved([
        anAction('a'),
        aTemplate('b'),
        again,
        anAction('c'),
      ]);
      // The first kill moves through all points. Those after it come at other ones.
      const first = round % 60;
      for (let life = first; ; life = (life * 7 + 13 + kills) % 61) {
        const isFirst = life === first && world.ran.length === 0;
        const replica = world.aReplica({ life, signedIn: isFirst ? ADAM : '' });
        try {
          await replica.go();
          while ((await world.states()).includes('waiting'))
            await replica.continue(ADAM);
        } catch (error) {
          if (!(error instanceof Killed)) throw error;
          kills += 1;
        }
        await clock.advance(HEARTBEAT_TTL_MS + 1);
        const states = await world.states();
        if (states.every(state => ['done', 'perhapsDone'].includes(state)))
          break;
      }
      for (const { action, state } of await world.items()) {
        const times = world.ran.filter(
          one => one === `${action.id} by ${ADAM}`,
        ).length;
        const seen = `${action.id} ${state} ${
          action.idempotent ? Math.min(times, 1) : times
        }`;
        expect(seen).toMatch(
          /^(again done 1|[abc] done 1|[abc] perhapsDone [01])$/,
        );
      }
    }
  });

  it('runs each action once on two replicas, with the sign-in that one of them has', async () => {
    const world = await approved([anAction('a'), anAction('b')]);
    await world.aReplica().go();
    await world.aReplica({ signedIn: PETRA }).go();
    expect(await world.states()).toEqual(['queued', 'queued']);
    const both = [0, 1].map(() => world.aReplica({ signedIn: ADAM }));
    await Promise.all(both.map(replica => replica.go()));
    expect(world.ran).toEqual([`a by ${ADAM}`, `b by ${ADAM}`]);
  });

  it('follows a template that fails after two minutes, and lets a person decide about the rest', async () => {
    const world = await approved([aTemplate('a'), anAction('b')]);
    world.task = undefined;
    const [first, other] = [
      world.aReplica({ signedIn: ADAM }),
      world.aReplica(),
    ];
    for (let second = 0; second < 120; second += 10) {
      await Promise.all([first.go(), other.go()]);
      await clock.advance(10_000);
    }
    expect(await world.states()).toEqual(['running', 'queued']);
    world.task = { state: 'failed', message: 'No quota' };
    await other.go();
    await first.go();
    expect(await world.items()).toMatchObject([
      { state: 'failed', message: 'No quota', task: 'task' },
      { state: 'waiting', message: '“a” failed before it' },
    ]);
  });

  it('waits for an approver who may run the template', async () => {
    const world = await approved([aTemplate('a')]);
    world.mayRun = who => who === PETRA;
    await world.aReplica({ signedIn: ADAM }).go();
    expect(await world.items()).toMatchObject([
      {
        state: 'waiting',
        message: `${ADAM} doesn't have permission to run template:default/db`,
      },
    ]);
    await world.aReplica().continue(PETRA);
    expect(world.ran).toEqual([`a by ${PETRA}`]);
  });

  it('waits for a template that the catalog lacks, and fails one that nobody can run behind a gate', async () => {
    const world = await approved([aTemplate('a'), anAction('b')]);
    world.mayRun = () => false;
    world.catalog = aBackstage().registry.templates;
    const replica = world.aReplica({ signedIn: ADAM });
    await replica.go();
    expect(await world.states()).toEqual(['waiting', 'waiting']);
    const steps = [{ action: 'agent-workload:approval' }];
    world.catalog = aBackstage({ db: { steps } }).registry.templates;
    await replica.continue(ADAM);
    expect(await world.items()).toMatchObject([
      {
        state: 'failed',
        message: expect.stringContaining('asks for approval itself'),
      },
      { state: 'waiting', message: '“a” failed before it' },
    ]);
    expect(world.ran).toEqual([]);
  });

  it('waits when the sign-in ends', async () => {
    const world = await approved([anAction('a')]);
    const replica = world.aReplica({ signedIn: ADAM });
    await clock.advance(3_600_001);
    await replica.go();
    expect([await world.states(), world.ran]).toEqual([['waiting'], []]);
  });

  it('starts a template only with three minutes of the token left, or right after Continue', async () => {
    const world = await approved([anAction('a'), aTemplate('b')]);
    // A browser does not renew such a token yet.
    const replica = world.aReplica({ signedIn: ADAM, tokenSeconds: 179 });
    await clock.advance(30_000);
    await replica.go();
    expect(await world.items()).toMatchObject([
      { state: 'done' },
      { state: 'waiting', message: expect.stringContaining('three minutes') },
    ]);
    await world.aReplica({ tokenSeconds: 60 }).continue(ADAM);
    expect(await world.states()).toEqual(['done', 'waiting']);
    await replica.continue(ADAM);
    expect(await world.states()).toEqual(['done', 'done']);
  });

  it('says that a template needs a person if it reads the user', async () => {
    const world = await approved(
      [anAction('a', { readsUser: true })],
      'policy',
    );
    await world.aReplica().go();
    expect(await world.items()).toMatchObject([
      { state: 'waiting', message: expect.stringContaining('reads "user"') },
    ]);
  });

  it('uses its own account only for what the config lists', async () => {
    const world = await approved([anAction('a'), aTemplate('b')], 'policy');
    await world.aReplica().go();
    expect(await world.states()).toEqual(['done', 'waiting']);
    expect(world.ran).toEqual(['a by portal']);
  });

  it('starts nothing after somebody stopped the run', async () => {
    const world = await approved([anAction('a'), anAction('b')]);
    world.answer = () => {
      world.isOpen = false;
      return { kind: 'done', output: {} };
    };
    await world.aReplica({ signedIn: ADAM }).go();
    expect(await world.states()).toEqual(['done', 'notDone']);
  });

  it('keeps a slow action from other replicas', async () => {
    const world = await approved([anAction('a')]);
    const hold = jest.spyOn(actionStore, 'heartbeat');
    world.answer = async () => {
      for (let turn = 0; turn < 12; turn += 1) {
        await clock.advance(HEARTBEAT_TTL_MS / 3);
        await hold.mock.results.at(-1)?.value;
        await world.aReplica().go();
      }
      expect(await world.states()).toEqual(['running']);
      return { kind: 'done', output: { answer: 42 } };
    };
    await world.aReplica({ signedIn: ADAM }).go();
    hold.mockRestore();
    expect(await world.items()).toMatchObject([
      { state: 'done', output: { answer: 42 } },
    ]);
  });
});
