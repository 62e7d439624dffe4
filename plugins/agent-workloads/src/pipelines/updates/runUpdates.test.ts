import ZenObservable from 'zen-observable';
import type { Update } from './planUpdates';
import { runUpdates } from './runUpdates';

const form = {
  template: 'template',
  answers: {},
  basis: 'seen',
  managers: [],
  notInForm: [],
};
const toUpdate = (key: string): Update => {
  const [cluster = '', namespace = '', pipeline] = key.split('/');
  return {
    key,
    cluster,
    namespace,
    pipeline,
    title: key,
    state: 'ready',
    form: { ...form, answers: { key } },
  };
};

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

const TASK_MS = 10_000;

/** `started` has the tasks in their order, each with a `+` for every other task that was running. */
async function run(
  keys: string[],
  errors: Record<string, string> = {},
  options = {},
) {
  const started: string[] = [];
  const running = new Map<string, number>();
  const results: Record<string, string> = {};
  const scaffolder = {
    async scaffold({ values }: { values: { key: string } }) {
      expect(values).toMatchObject({ basis: 'seen', unattended: true });
      if (errors[values.key] === '400')
        throw new Error(
          'Backend request failed, 400 Bad Request {"errors":[{"stack":"instance.pods is too large"}]}',
        );
      started.push(values.key + '+'.repeat(running.size));
      running.set(values.key, Date.now());
      if (errors.lost)
        throw new Error('Backend request failed, 502 Bad Gateway');
      return { taskId: values.key };
    },
    async listTasks() {
      if (errors.lost === 'offline') throw new TypeError('Failed to fetch');
      const given = { basis: 'seen', delivery: 'apply', unattended: true };
      const tasks = ['another', ...running.keys()].map(key => ({
        id: key,
        status: 'processing',
        spec: { parameters: { ...given, key } },
      }));
      return { tasks };
    },
    async getTask(id: string) {
      if (Date.now() - Number(running.get(id)) < TASK_MS)
        return { status: 'processing' };
      running.delete(id);
      return { status: errors[id] ? 'failed' : 'completed' };
    },
    streamLogs: ({ taskId }: { taskId: string }) =>
      ZenObservable.of({
        type: 'completion',
        body: { error: { name: errors[taskId], message: 'why' } },
      }),
  };
  const onChange = ({ key, state, reason }: Update) => {
    results[key] = [state, reason].filter(Boolean).join(': ');
  };
  const t = (key: string, { reason = key } = {}) => reason;
  const done = runUpdates(
    { t, scaffolder, answers: {}, onChange, ...options } as never,
    keys.map(toUpdate),
  );
  await jest.advanceTimersByTimeAsync(600_000);
  await done;
  return { started, results };
}

it('updates one environment of each cluster alone, and then three at a time, each before its pipelines', async () => {
  const { started } = await run([
    'x/only/p',
    'x/a',
    'x/a/p',
    'x/b',
    'x/c',
    'x/d',
    'x/e',
    'y/a',
    'y/b',
  ]);
  expect(started).toEqual([
    'x/a',
    'x/a/p',
    'x/b',
    'x/c+',
    'x/d++',
    'x/e++',
    'x/only/p++',
    'y/a',
    'y/b',
  ]);
});

it('follows a task although the response to its start was lost', async () => {
  expect(await run(['x/a', 'x/b'], { lost: 'response' })).toEqual({
    started: ['x/a', 'x/b'],
    results: { 'x/a': 'updated', 'x/b': 'updated' },
  });
});

it('stops at an update whose outcome is unknown', async () => {
  expect(await run(['x/a', 'x/b'], { lost: 'offline' })).toEqual({
    started: ['x/a'],
    results: { 'x/a': 'unknown: updates.skips.lost' },
  });
});

it('skips a conflict with its pipelines, and lets the next environment go first', async () => {
  const { started, results } = await run(
    ['x/a', 'x/a/p', 'x/b', 'x/c', 'x/d'],
    {
      'x/a': 'ConflictError',
      'x/b': '400',
    },
  );
  expect(started).toEqual(['x/a', 'x/c', 'x/d']);
  expect(results).toMatchObject({
    'x/a': 'skipped: why',
    'x/a/p': 'skipped: updates.skips.environment',
    'x/b': 'skipped: pods is too large',
  });
});

it('starts nothing after a failure, and the next time lets the others go first', async () => {
  const keys = ['x/a', 'x/b', 'y/a'];
  const errors = { 'x/a': 'ManifestsFailedError' };
  expect((await run(keys, errors)).results).toEqual({ 'x/a': 'failed: why' });
  const { started } = await run(keys, errors, {
    failedBefore: new Set(['x/a']),
  });
  expect(started).toEqual(['x/b', 'y/a', 'x/a']);
});

it('waits for a rate limit, and takes an open pull request as done', async () => {
  const error = { message: 'You have exceeded a secondary rate limit' };
  const message = 'info: Already proposed in https://git/1';
  const scaffolder = {
    scaffold: async () => ({ taskId: 'task' }),
    getTask: jest
      .fn()
      .mockResolvedValueOnce({ status: 'failed' })
      .mockResolvedValue({ status: 'completed' }),
    streamLogs: jest
      .fn()
      .mockReturnValueOnce(
        ZenObservable.of({ type: 'completion', body: { error } }),
      )
      .mockReturnValue(ZenObservable.of({ type: 'log', body: { message } })),
  };
  const onChange = jest.fn();
  const done = runUpdates(
    { t: String, scaffolder, answers: {}, onChange } as never,
    [{ ...toUpdate('x/a'), form: { ...form, pullRequest: true } }],
  );
  await jest.advanceTimersByTimeAsync(59_000);
  expect(onChange.mock.lastCall).toMatchObject([
    { state: 'running', retryAt: expect.any(String) },
  ]);
  await jest.advanceTimersByTimeAsync(10_000);
  await done;
  expect(onChange.mock.lastCall).toMatchObject([
    { state: 'proposed', pullRequestUrl: 'https://git/1' },
  ]);
});

it('lets a running task finish when it is stopped', async () => {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), 1);
  const { results } = await run(
    ['x/a', 'x/b'],
    {},
    { signal: controller.signal },
  );
  expect(results).toEqual({ 'x/a': 'updated' });
});
