import { aWorkload, FakeClock } from '../../testUtils';
import { KubeApiError } from './errors';
import { Reflector } from './Reflector';
import type { ListWatch, WatchEvent } from './WatchLoop';

type Workload = ReturnType<typeof aWorkload>;

const named = (name: string, resourceVersion = '1') =>
  aWorkload({ metadata: { name, uid: name, resourceVersion } });

/** A source whose list and watch end as a test says. */
function aSource() {
  const state = {
    items: [named('a')],
    lists: 0,
    watchedFrom: [] as string[],
    failList: undefined as Error | undefined,
    /** Ends each watch after its first bookmark. */
    failWatch: undefined as Error | undefined,
    emit: undefined as ((event: WatchEvent<Workload>) => void) | undefined,
    end: (_error?: Error) => {},
  };
  const source: ListWatch<Workload> = {
    async list() {
      state.lists += 1;
      if (state.failList) throw state.failList;
      return { items: [...state.items], resourceVersion: '10' };
    },
    watch(version, onEvent, signal) {
      state.watchedFrom.push(version);
      state.emit = onEvent;
      if (state.failWatch) {
        onEvent({ type: 'BOOKMARK', object: named('', '11') });
        return Promise.reject(state.failWatch);
      }
      return new Promise((resolve, reject) => {
        state.end = error => (error ? reject(error) : resolve());
        signal.addEventListener('abort', () => resolve());
      });
    },
  };
  return { state, source };
}

function aReflector() {
  const { state, source } = aSource();
  const clock = new FakeClock();
  const changes: string[] = [];
  const onError = jest.fn();
  const reflector = new Reflector({ source, clock, onError });
  reflector.onChange(({ metadata }, deleted) =>
    changes.push(`${deleted ? '-' : '+'}${metadata.name}`),
  );
  reflector.start();
  return { state, clock, changes, reflector, onError };
}

const gone = new KubeApiError({ statusCode: 410, status: {} });

it('lists, watches and tells of changes', async () => {
  const { state, clock, changes, reflector } = aReflector();
  expect(reflector.synced).toBe(false);
  await clock.advance(0);
  state.emit?.({ type: 'ADDED', object: named('b', '11') });
  state.emit?.({ type: 'DELETED', object: named('a', '12') });
  expect(changes).toEqual(['+a', '+b', '-a']);
  expect(reflector.get({ namespace: 'demo', name: 'b' })).toBeDefined();
  expect(reflector.list('demo')).toHaveLength(1);
  expect(reflector.list('other')).toHaveLength(0);
  await reflector.stop();
});

it('goes on watching from where the server ended the watch', async () => {
  const { state, clock, reflector } = aReflector();
  await clock.advance(0);
  state.emit?.({ type: 'BOOKMARK', object: named('', '17') });
  state.end();
  await clock.advance(200);
  expect([state.lists, state.watchedFrom]).toEqual([1, ['10', '17']]);
  await reflector.stop();
});

it('lists again when its version is too old, and tells what changed meanwhile', async () => {
  const { state, clock, changes, reflector } = aReflector();
  await clock.advance(0);
  state.items = [named('c')];
  state.end(gone);
  await clock.advance(200);
  expect(changes).toEqual(['+a', '-a', '+c']);
  expect(reflector.problem).toBeUndefined();
  await reflector.stop();
});

it('says nothing new of objects that a fresh list shows unchanged', async () => {
  const { state, clock, changes, reflector } = aReflector();
  await clock.advance(0);
  state.end(gone);
  await clock.advance(200);
  expect(changes).toEqual(['+a']);
  await reflector.stop();
});

it.each([
  ['list', 'failList', expect.stringContaining('410')],
  ['watch', 'failWatch', undefined],
] as const)(
  'backs off and logs once if each %s gets a 410, until a watch lasts',
  async (_, failing, problem) => {
    const { state, clock, reflector, onError } = aReflector();
    await clock.advance(0);
    state[failing] = gone;
    state.end(gone);
    await clock.advance(60_000);
    expect(state.lists).toBe(1 + 8);
    await clock.advance(60_000);
    expect(state.lists).toBe(1 + 8 + 2);
    expect(onError).toHaveBeenCalledTimes(1);
    expect(reflector.problem).toEqual(problem);

    state[failing] = undefined;
    for (const lists of [13, 14]) {
      await clock.advance(60_000);
      state.end(gone);
      await clock.advance(200);
      expect([state.lists, reflector.problem]).toEqual([lists, undefined]);
    }
    expect(onError).toHaveBeenCalledTimes(1);
    await reflector.stop();
  },
);

it('never stays dead: it keeps its objects, names the problem and tries again', async () => {
  const { state, clock, reflector } = aReflector();
  await clock.advance(0);
  state.failList = new Error('connection refused');
  state.end(new Error('connection reset'));
  await clock.advance(60_000);
  expect(reflector).toMatchObject({
    synced: true,
    problem: expect.stringContaining('refused'),
  });
  expect(reflector.list()).toHaveLength(1);
  expect(state.lists).toBeGreaterThan(3);
  state.failList = undefined;
  await clock.advance(30_000);
  expect(reflector.problem).toBeUndefined();
  await reflector.stop();
});

it('waits as long as the server asks', async () => {
  const { state, clock, reflector } = aReflector();
  await clock.advance(0);
  state.end(
    new KubeApiError({ statusCode: 429, status: {}, retryAfterMs: 20_000 }),
  );
  await clock.advance(19_999);
  expect(state.lists).toBe(1);
  await clock.advance(1);
  expect(state.lists).toBe(2);
  await reflector.stop();
});

it('trusts no silent watch for longer than ten minutes', async () => {
  const { state, clock, reflector } = aReflector();
  await clock.advance(11 * 60_000);
  state.end();
  await clock.advance(200);
  expect(state.lists).toBe(2);
  await reflector.stop();
});

/** Plays watches of 100 seconds, each with one bookmark or none. */
async function countLists(versions: Array<number | undefined>) {
  const { state, clock, reflector } = aReflector();
  for (const version of versions) {
    await clock.advance(100_000);
    if (version)
      state.emit?.({ type: 'BOOKMARK', object: named('', `${version}`) });
    state.end();
    await clock.advance(200);
  }
  await reflector.stop();
  return state.lists;
}

const rising = (length: number, watchesPerVersion = 1) =>
  Array.from({ length }, (_, n) => 11 + Math.floor(n / watchesPerVersion));

it.each([
  ['with each watch', 1],
  ['every twenty minutes', 12],
])('lists only once in a day if bookmarks advance %s', async (_, watches) => {
  expect(await countLists(rising(864, watches))).toBe(1);
});

it.each([
  ['is silent until a restored etcd has caught up', [undefined, ...rising(5)]],
  ['goes back to a lower version', [5, ...rising(5)]],
  ['repeats one version for half an hour', Array(18).fill(10)],
  ['falls silent after an hour', [...rising(36), undefined]],
])('lists again if the watch %s', async (_, versions) => {
  expect(await countLists(versions.slice(0, -1))).toBe(1);
  expect(await countLists(versions)).toBe(2);
});
