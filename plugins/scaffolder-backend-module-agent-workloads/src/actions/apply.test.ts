import { mockCredentials } from '@backstage/backend-test-utils';
import type { JsonObject } from '@backstage/types';
import { http, HttpResponse } from 'msw';
import { parse } from 'yaml';
import type {
  ManifestOutcome,
  ManifestRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aContext, aWorkspace, BASE, portal, QUICK } from '../__testUtils__';
import { startMockServer } from '../__testUtils__/startMockServer';
import { createApplyAction } from './apply';
import { examples } from './apply.examples';

const server = startMockServer();
const workspace = aWorkspace();

const action = createApplyAction({ ...portal, backoff: QUICK });
type Context = Parameters<typeof action.handler>[0];
type Input = Context['input'];

const map = (name: string, namespace?: string): JsonObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...(namespace && { namespace }) },
});
const INPUT: Input = {
  cluster: 'embedded',
  namespace: 'team-a',
  manifests: [map('one'), map('two')],
};

type Change = Partial<ManifestOutcome>;
interface Calls {
  plan: ManifestRequest[];
  apply: ManifestRequest[];
  status: number;
  /** Number of objects in the last status request. */
  awaited: number;
  tokens: Set<string | null>;
}

/** A fake backend. `plan`, `apply` and `states` set its results, in the order of the objects. */
function backend(
  options: {
    plan?: Change[];
    apply?: Change[];
    /** The state of all objects after the first. */
    others?: 'Waiting';
    /** One for each status request; the last one repeats. A number is the HTTP status of an error. */
    states?: Array<'Ready' | 'Waiting' | 'Failed' | 'Missing' | 503>;
  } = {},
): Calls {
  const calls: Calls = {
    plan: [],
    apply: [],
    tokens: new Set(),
    status: 0,
    awaited: 0,
  };
  const outcomesOf = (request: ManifestRequest, changes: Change[] = []) =>
    request.manifests.map((object, index) => {
      const { apiVersion, kind, metadata } = object as {
        apiVersion: string;
        kind: string;
        metadata: { name: string; namespace?: string };
      };
      const namespace = metadata.namespace ?? request.namespace;
      return {
        apiVersion,
        kind,
        name: metadata.name,
        namespace,
        outcome: 'created',
        ...changes[index],
      };
    });
  const answer = (which: 'plan' | 'apply') =>
    http.post<never, ManifestRequest>(
      `${BASE}/clusters/embedded/manifests/${which}`,
      async ({ request: req }) => {
        const request = await req.json();
        calls[which].push(request);
        calls.tokens.add(req.headers.get('authorization'));
        const objects = outcomesOf(request, options[which]);
        const complete = objects.every(
          ({ outcome }) => outcome !== 'failed' && outcome !== 'skipped',
        );
        return HttpResponse.json({ complete, objects });
      },
    );
  server.use(
    answer('plan'),
    answer('apply'),
    http.post<never, { objects: object[] }>(
      `${BASE}/clusters/embedded/manifests/status`,
      async ({ request: req }) => {
        const { objects } = await req.json();
        calls.awaited = objects.length;
        const states = options.states ?? ['Ready'];
        const state = states[Math.min(calls.status, states.length - 1)];
        calls.status += 1;
        if (state === 503)
          return HttpResponse.json(
            {
              error: {
                name: 'ServiceUnavailableError',
                message: 'The cluster does not answer',
              },
              response: { statusCode: 503 },
            },
            { status: 503 },
          );
        const items = objects.map((key: object, index: number) => ({
          ...key,
          state: index === 0 ? state : (options.others ?? 'Ready'),
          ...(index === 0 &&
            state !== 'Ready' && { message: '0 of 1 pods run' }),
        }));
        return HttpResponse.json({ items });
      },
    ),
  );
  return calls;
}

async function run(options: Parameters<typeof aContext<Context>>[0]) {
  const made = aContext<Context>(options);
  const error = await action.handler(made.context).then(
    () => undefined,
    (reason: Error) => reason,
  );
  return { ...made, error };
}

describe('kubernetes:apply', () => {
  it('plans, applies and waits, on behalf of whoever started the task', async () => {
    const calls = backend({
      plan: [{}, { outcome: 'unchanged' }],
      apply: [{}, { outcome: 'unchanged' }],
      states: ['Waiting', 503, 'Missing', 'Ready'],
    });
    const { error, log, outputs } = await run({ input: INPUT });
    expect(error).toBeUndefined();
    expect([...calls.tokens]).toEqual([
      mockCredentials.user.header('user:default/petra'),
    ]);
    const request = { manifests: INPUT.manifests, namespace: 'team-a' };
    expect(calls).toMatchObject({ plan: [request], apply: [request] });
    expect(outputs).toEqual({
      objects: [
        {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          namespace: 'team-a',
          name: 'one',
          outcome: 'created',
        },
        {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          namespace: 'team-a',
          name: 'two',
          outcome: 'unchanged',
        },
      ],
      created: 1,
      configured: 0,
      unchanged: 1,
      pruned: 0,
    });
    expect(log.flatMap(entry => entry.split('\n'))).toEqual([
      'Found 2 objects to apply in embedded',
      'Plan for embedded, nothing is changed yet: 1 created, 1 unchanged',
      'WHAT       KIND       NAMESPACE  NAME',
      'created    ConfigMap  team-a     one',
      'unchanged  ConfigMap  team-a     two',
      'Applied in embedded: 1 created, 1 unchanged',
      'WHAT       KIND       NAMESPACE  NAME',
      'created    ConfigMap  team-a     one',
      'unchanged  ConfigMap  team-a     two',
      'Waiting for 1: ConfigMap team-a/one is waiting: 0 of 1 pods run',
      'The cluster does not answer (still waiting)',
      'Waiting for 1: ConfigMap team-a/one is not there: 0 of 1 pods run',
      'Everything is ready',
    ]);
  });

  it('also names what still waits when something fails', async () => {
    backend({ states: ['Waiting', 'Failed'], others: 'Waiting' });
    const { error } = await run({ input: INPUT });
    expect(error?.message).toMatch(/one is failed.*two is waiting/s);
  });

  it('repeats nothing that an earlier try of the task has done', async () => {
    const calls = backend({ states: ['Waiting', 'Failed'] });
    const first = await run({ input: INPUT });
    expect(first.error?.message).toContain('not everything runs');
    const again = backend();
    const { checkpoints } = first;
    const second = await run({ input: INPUT, checkpoints });
    expect(second.error).toBeUndefined();
    expect([calls.apply.length, again.apply.length, again.status]).toEqual([
      1, 0, 1,
    ]);
    expect(second.outputs.created).toBe(2);

    // With `each`, a step runs several times under one name.
    const other = { ...INPUT, namespace: 'team-b' };
    await run({ input: other, checkpoints });
    expect(again.apply).toHaveLength(1);
    expect(JSON.stringify([...checkpoints])).not.toContain('metadata');
  });

  it.each(['Failed', 'Missing'] as const)(
    'applies again what is %s since an earlier try',
    async state => {
      backend({ states: ['Waiting', 'Failed'] });
      const { checkpoints } = await run({ input: INPUT });
      const again = backend({ states: [state, 'Waiting', 'Ready'] });
      const { error } = await run({ input: INPUT, checkpoints });
      expect(error).toBeUndefined();
      expect(again.apply).toHaveLength(1);
    },
  );

  it('applies nothing when the plan finds a problem', async () => {
    const calls = backend({
      plan: [
        { outcome: 'failed', message: 'The quota allows no more' },
        {
          outcome: 'failed',
          message: 'Fields belong to others',
          conflicts: [{ field: '.data.colour', manager: 'kubectl' }],
        },
      ],
    });
    const { error } = await run({ input: INPUT });
    expect(calls.apply).toEqual([]);
    expect(error?.message.split('\n')).toEqual([
      'Nothing was applied.',
      'ConfigMap team-a/one: The quota allows no more',
      'ConfigMap team-a/two: Fields belong to others. .data.colour belongs to kubectl',
    ]);
    expect(error?.stack).toBe(`ManifestsFailedError: ${error?.message}`);
  });

  it('says what was applied before something failed, how to go on and how to undo it', async () => {
    backend({
      apply: [{}, { outcome: 'failed' }, { outcome: 'skipped' }],
    });
    const input = {
      ...INPUT,
      manifests: [map('one'), map('two'), map('three')],
    };
    const { error, checkpoints } = await run({ input });
    expect(error?.message.split('\n')).toEqual([
      'Not everything was applied in embedded: 1 created, 1 failed, 1 skipped.',
      'ConfigMap team-a/two: no reason was given',
      'Applied, and left as it is: ConfigMap team-a/one (created).',
      'Correct the reason and start the task again: existing objects are not created twice.',
      'To undo it, delete what was created, last first: ConfigMap team-a/one.',
    ]);
    expect([...checkpoints.keys()]).toEqual([]);
    backend({ apply: [{ outcome: 'failed' }] });
    const unchanged = await run({ input: INPUT });
    expect(unchanged.error?.message).toContain(
      'Applied, and left as it is: ConfigMap team-a/two',
    );
    backend({ apply: [{ outcome: 'failed' }, { outcome: 'skipped' }] });
    const nothing = await run({ input: INPUT });
    expect(nothing.error?.message).toContain('Nothing was changed.');
  });

  it('gives up after its time, and says what is not ready', async () => {
    backend({ states: ['Waiting'] });
    const input = { ...INPUT, wait: { timeout: 1 } };
    const { error } = await run({ input });
    expect(error?.name).toBe('TimedOutError');
    expect(error?.message.split('\n')).toEqual([
      'Everything is applied, but after 1 seconds not everything is ready.',
      'ConfigMap team-a/one is waiting: 0 of 1 pods run',
      'Start the task again to wait longer, or look at these objects.',
    ]);
  });

  it('ends in a pause when the task is cancelled', async () => {
    backend({ states: ['Waiting'] });
    const controller = new AbortController();
    const slow = createApplyAction({
      ...portal,
      backoff: { initialMs: 300_000, maxMs: 300_000 },
    });
    const { context, log } = aContext<Context>({
      input: INPUT,
      signal: controller.signal,
    });
    const ended = slow.handler(context).then(
      () => undefined,
      (error: Error) => error,
    );
    while (!log.some(line => line.startsWith('Waiting')))
      await new Promise(resolve => setTimeout(resolve, 5));
    controller.abort();
    expect((await ended)?.message).toBe(
      'The task was cancelled. What was applied until then stays; start the task again to continue.',
    );
  });

  it.each([
    ['a dry run of the task', { isDryRun: true, input: INPUT }],
    ['its own dry run', { input: { ...INPUT, dryRun: true } }],
  ])('changes nothing in %s', async (_, options) => {
    const calls = backend();
    const { outputs, checkpoints } = await run(options);
    expect(calls.plan).toHaveLength(1);
    expect(calls.apply).toEqual([]);
    expect(calls.status).toBe(0);
    expect(checkpoints.size).toBe(0);
    expect(outputs.created).toBe(2);
  });

  it('does not wait when it need not', async () => {
    const calls = backend();
    await run({ input: { ...INPUT, wait: false } });
    expect(calls.status).toBe(0);
  });

  it('passes on what to prune, and does not wait for what is gone', async () => {
    const calls = backend({ apply: [{}, { outcome: 'pruned' }] });
    const prune = { labelSelector: 'a=b' };
    const { outputs } = await run({
      input: { ...INPUT, prune },
    });
    expect(calls.awaited).toBe(1);
    expect(calls.apply).toMatchObject([{ prune }]);
    expect(outputs.pruned).toBe(1);
  });

  it('tells in one piece what the plan says, of several objects once', async () => {
    const message = 'Checked when its namespace is there';
    const plan = Array.from({ length: 4 }, () => ({ message }));
    backend({ plan });
    const { log } = await run({ input: INPUT });
    expect(log[1]?.split('\n').at(-1)).toBe(
      `ConfigMap team-a/one, ConfigMap team-a/two: ${message}`,
    );
    const manifests = ['a', 'b', 'c', 'd'].map(name => map(name));
    const more = await run({ input: { ...INPUT, manifests } });
    expect(more.log[1]?.split('\n').at(-1)).toBe(`4 objects: ${message}`);
  });

  it('takes the namespace of a kustomization', async () => {
    workspace.write({
      'env/kustomization.yaml': 'namespace: team-k\nresources: [a.yaml]',
      'env/a.yaml': JSON.stringify(map('a')),
    });
    const calls = backend();
    const input = { cluster: 'embedded', path: 'env' };
    await run({ input, workspacePath: workspace.path });
    expect(calls.apply).toEqual([
      { manifests: [map('a')], namespace: 'team-k' },
    ]);
    const other = { ...input, namespace: 'team-x' };
    const { error } = await run({
      input: other,
      workspacePath: workspace.path,
    });
    expect(error?.message).toBe(
      'namespace is "team-x", but the kustomization says "team-k"; leave one of them out',
    );
    workspace.write({
      'env/kustomization.yaml': 'namespace: team-k\nresources: [a.yaml]',
      'env/a.yaml': JSON.stringify(map('a', 'kube-system')),
    });
    const moved = await run({ input, workspacePath: workspace.path });
    expect(moved.error?.message).toContain(
      'env/a.yaml, line 1: ConfigMap names the namespace kube-system',
    );
  });

  it.each<[string, Input, string]>([
    ['no cluster', { manifest: 'x' }, 'No cluster is named'],
    [
      'an address',
      { ...INPUT, cluster: 'https://10.0.0.1' },
      'is a URL; choose a cluster by its name',
    ],
    [
      'a cluster that can be none',
      { ...INPUT, cluster: '../x' },
      'is not a cluster name',
    ],
    [
      'two clusters',
      { ...INPUT, clusterRef: 'resource:default/other' },
      'but clusterRef names "other"',
    ],
    [
      'a cluster ref that is none',
      { manifests: [map('a')], clusterRef: 'a:b/' },
      'is not an entity ref',
    ],
    ['nothing', { cluster: 'embedded' }, 'none is set'],
    [
      'two things',
      { ...INPUT, path: 'a' },
      'one of path, paths, manifest and manifests; set are path, manifests',
    ],
    ['an empty list', { ...INPUT, manifests: [] }, 'There is nothing to apply'],
    [
      'too much',
      { ...INPUT, manifests: Array.from({ length: 201 }, () => map('a')) },
      'There are 201 objects',
    ],
    [
      'an object that is none',
      { ...INPUT, manifests: [{ kind: 'Pod' }] },
      'manifests[0]: apiVersion is missing',
    ],
  ])('refuses %s before anything is asked', async (_, input, message) => {
    const { error } = await run({ input });
    expect(error?.name).toBe('InputError');
    expect(error?.message).toContain(message);
    expect(error?.stack).toBe(`${error?.name}: ${error?.message}`);
  });

  it('says what the backend says, in one line', async () => {
    const message = 'You may not do this in embedded/team-a';
    server.use(
      http.post(`${BASE}/clusters/embedded/manifests/plan`, () =>
        HttpResponse.json(
          {
            error: { name: 'NotAllowedError', message },
            response: { statusCode: 403 },
          },
          { status: 403 },
        ),
      ),
    );
    const { error } = await run({ input: INPUT });
    expect(error?.stack).toBe(`NotAllowedError: ${message}`);
  });

  it('names the file and line of what the backend refuses', async () => {
    workspace.write({
      'a.yaml': `${JSON.stringify(map('a'))}\n---\n${JSON.stringify(map('b'))}`,
    });
    server.use(
      http.post(`${BASE}/clusters/embedded/manifests/plan`, () =>
        HttpResponse.json(
          {
            error: {
              name: 'InputError',
              message: 'manifests[1].kind: is not allowed; manifests[7]: no',
            },
            response: { statusCode: 400 },
          },
          { status: 400 },
        ),
      ),
    );
    const { error } = await run({
      input: { cluster: 'embedded', path: 'a.yaml' },
      workspacePath: workspace.path,
    });
    expect(error?.stack).toBe(
      'InputError: a.yaml, document 2, line 3: kind: is not allowed; manifests[7]: no',
    );
  });

  it('says that the backend is away', async () => {
    server.use(
      http.post(`${BASE}/clusters/embedded/manifests/plan`, () =>
        HttpResponse.error(),
      ),
    );
    const { error } = await run({ input: INPUT });
    expect(error?.name).toBe('ServiceUnavailableError');
    expect(error?.message).toMatch(/does not answer at .*\/manifests\/plan/);
  });
});

describe('examples', () => {
  it.each(examples)('works: $description', async ({ example }) => {
    workspace.write({
      'environment/a.yaml': JSON.stringify(map('a')),
      'quota.yaml': JSON.stringify(map('quota')),
      'services/s3.yaml': JSON.stringify(map('s3')),
    });
    const calls = backend();
    const [step] = parse(example).steps;
    expect(step.action).toBe(action.id);
    const { error, outputs } = await run({
      input: step.input,
      workspacePath: workspace.path,
    });
    expect(error).toBeUndefined();
    expect(outputs.objects).not.toEqual([]);
    expect(calls.plan).toHaveLength(1);
    expect(calls.apply).toHaveLength(step.input.dryRun ? 0 : 1);
  });
});

describe('with the version that the author saw', () => {
  const present = (basis?: string) =>
    server.use(
      http.get(`${BASE}/environments/embedded/team-a`, () =>
        basis === undefined
          ? HttpResponse.json(
              { error: { name: 'NotFoundError', message: 'none' } },
              { status: 404 },
            )
          : HttpResponse.json({
              checks: [],
              form: { basis, answers: { owner: 'group:default/market' } },
            }),
      ),
    );
  const applyTo = (basis: string, checkpoints = new Map()) => {
    const { context } = aContext<Context>({
      input: { ...INPUT, basis },
      checkpoints,
    });
    return action.handler(context);
  };

  it('applies to that version, renews its Secrets, and overwrites the edits that it named', async () => {
    const calls = backend();
    present('seen');
    await applyTo('seen');
    expect(calls.apply).toEqual([
      expect.objectContaining({ renewSecrets: true, overwrite: [] }),
    ]);
  });

  it.each(['new', 'older'])(
    'changes nothing if it is another: %s',
    async basis => {
      const calls = backend();
      present('seen');
      await expect(applyTo(basis)).rejects.toThrow(
        /Somebody (made|changed) the environment team-a after you opened/,
      );
      expect(calls.plan).toEqual([]);
    },
  );

  it('warns before it makes the first part of a new environment', async () => {
    backend({ plan: [{ message: 'Warning: no StorageClass' }] });
    present();
    const { log } = await run({ input: { ...INPUT, basis: 'new' } });
    expect(log[1]).toBe('ConfigMap team-a/one: Warning: no StorageClass');
  });

  it('makes no part of a new environment whose plan is refused', async () => {
    const calls = backend();
    present();
    const error = { name: 'InputError', message: 'no such ClusterRole' };
    server.use(
      http.post(`${BASE}/clusters/embedded/manifests/plan`, () =>
        HttpResponse.json({ error }, { status: 400 }),
      ),
    );
    await expect(applyTo('new')).rejects.toThrow(error.message);
    expect(calls.apply).toEqual([]);
  });

  it('goes on with what an earlier try of the same task made', async () => {
    const checkpoints = new Map();
    const first = backend({ apply: [{}, { outcome: 'failed' }] });
    present();
    await expect(applyTo('new', checkpoints)).rejects.toThrow('two');
    // It first makes what says whose environment this is.
    expect(first.apply.map(({ manifests }) => manifests)).toEqual([
      [],
      INPUT.manifests,
    ]);
    const calls = backend();
    present('half');
    await applyTo('new', checkpoints);
    expect(calls.apply).toHaveLength(1);
  });
});
