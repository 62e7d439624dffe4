import type { ArgoNode } from '../argo/types';
import type { PlannedStep } from '../pipeline/plannedSteps';
import { computeProgress, buildStepGraph } from './buildStepGraph';

const NAME = 'run-1';

const node = (
  path: string,
  change: Partial<ArgoNode> & Pick<ArgoNode, 'type' | 'phase'>,
): ArgoNode => ({
  id: `${NAME}-${path}`,
  name: `${NAME}${path}`,
  displayName: path.slice(1),
  ...change,
});

const byId = (...nodes: ArgoNode[]) =>
  Object.fromEntries(nodes.map(one => [one.id, one]));

const step = (
  path: string,
  change: Partial<PlannedStep> = {},
): PlannedStep => ({
  path,
  task: path.split('.').at(-1) ?? '',
  template: 'work',
  kind: 'step',
  loop: false,
  groups: [],
  after: [],
  ...change,
});

const tries = (...messages: string[]) =>
  messages.map((message, n) =>
    node(`.scraper(${n})`, { type: 'Pod', phase: 'Failed', message }),
  );

describe('stepGraph', () => {
  it('joins loops of thousands of items with a bounded number of lines', () => {
    const items = ['.a', '.b'].flatMap(loop =>
      Array.from({ length: 3000 }, (_, item) =>
        node(`${loop}(${item}:x)`, { type: 'Pod', phase: 'Succeeded' }),
      ),
    );
    const groups = ['.a', '.b'].map(loop =>
      node(loop, { type: 'TaskGroup', phase: 'Succeeded' }),
    );
    const views = buildStepGraph({
      workflowName: NAME,
      nodes: byId(...groups, ...items),
      plan: [
        step('.a', { loop: true }),
        step('.b', { loop: true, after: ['.a'] }),
      ],
    });
    expect(views).toHaveLength(6000);
    expect(views.flatMap(({ children }) => children)).toHaveLength(20_000);
  });

  it('shows the items of a loop in `steps`, which has no node of its own', () => {
    const items = ['[0].page(0:1)', '[0].page(1:2)'].map(path =>
      node(path, { type: 'Pod', phase: 'Succeeded' }),
    );
    const views = buildStepGraph({
      workflowName: NAME,
      nodes: byId(
        ...items,
        node('[1].gate', { type: 'Suspend', phase: 'Running' }),
      ),
      plan: [
        step('[0].page', { loop: true }),
        step('[1].gate', { kind: 'gate', after: ['[0].page'] }),
      ],
    });
    expect(views.map(({ name, children }) => [name, children])).toEqual([
      [`${NAME}[0].page(0:1)`, [`${NAME}-[1].gate`]],
      [`${NAME}[0].page(1:2)`, [`${NAME}-[1].gate`]],
      [`${NAME}[1].gate`, []],
    ]);
  });

  it('tells of a step tried in vain what its last try said', () => {
    const pods = tries(
      'main: Error (exit code 1): the site answered 503',
      'main: Error (exit code 1): the site answered 404',
    );
    const retry = node('.scraper', {
      type: 'Retry',
      phase: 'Failed',
      message: 'No more retries left',
      children: pods.map(({ id }) => id),
    });
    const [scraper] = buildStepGraph({
      workflowName: NAME,
      nodes: byId(retry, ...pods),
      plan: [step('.scraper')],
    });
    expect(scraper).toMatchObject({
      message: 'the site answered 404 (tried 2 times)',
      attempts: 2,
      tries: [
        { message: 'the site answered 503' },
        { message: 'the site answered 404' },
      ],
    });
  });

  it('tells of a traceback only the cause, without colours', () => {
    const message = `main: Error (exit code 1): Traceback (most recent call last):
  File "/app/agent.py", line 4, in main
\u001b[1;35mValueError\u001b[0m: the site answered 404`;
    const [view] = buildStepGraph({
      workflowName: NAME,
      nodes: byId(node('.scraper', { type: 'Pod', phase: 'Failed', message })),
      plan: [step('.scraper')],
    });
    expect(view?.message).toBe('ValueError: the site answered 404');
  });

  it('names the file that a step did not write', () => {
    const propose = node('.propose', {
      type: 'Pod',
      phase: 'Error',
      message:
        'wait: Error (exit code 64): /agent/out/proposal.json no such file or directory',
    });
    const [view] = buildStepGraph({
      workflowName: NAME,
      nodes: byId(propose),
      plan: [step('.propose')],
    });
    expect(view?.message).toBe(
      'It ended without the file /agent/out/proposal.json, which it must write',
    );
  });

  it.each<[string, ArgoNode['phase'], string, string | undefined]>([
    [
      'that waits for its image',
      'Pending',
      'ErrImagePull: failed to pull image "a:1": not found',
      'The image a:1 does not exist, or the cluster may not read it',
    ],
    ['that starts', 'Pending', 'PodInitializing', undefined],
    ['that failed', 'Failed', 'secret "key" not found', undefined],
  ])('says whether a step %s can start', (_, phase, message, expected) => {
    const pod = node('.scraper(0)', { type: 'Pod', phase, message });
    const retry = node('.scraper', {
      type: 'Retry',
      phase: 'Running',
      children: [pod.id],
    });
    const [scraper] = buildStepGraph({
      workflowName: NAME,
      nodes: byId(retry, pod),
      plan: [step('.scraper')],
    });
    expect(scraper?.blocked?.message).toBe(expected);
  });

  it('explains why the cluster refused the pod of a step', () => {
    const message =
      'task \'run-1.scraper\' errored: pods "a" is forbidden: error looking up service account demo/bot: serviceaccount "bot" not found';
    const pod = node('.scraper', { type: 'Pod', phase: 'Error', message });
    const [scraper] = buildStepGraph({
      workflowName: NAME,
      nodes: byId(pod),
      plan: [step('.scraper')],
    });
    expect(scraper?.message).toMatch(/^The ServiceAccount bot does not exist/);
    expect(scraper?.blocked).toBeUndefined();
  });

  it('shows the steps of a group that was left out, not the group', () => {
    const inside = {
      groups: ['.parallel'],
      after: ['.scraper'],
    };
    const plan = [
      step('.scraper'),
      step('.parallel.dom', inside),
      step('.parallel.screenshot', inside),
    ];
    const graph = buildStepGraph({
      workflowName: NAME,
      nodes: byId(
        node('.scraper', { type: 'Pod', phase: 'Failed', message: 'no' }),
        node('.parallel', { type: 'Skipped', phase: 'Omitted' }),
      ),
      plan,
    });
    expect(graph.map(view => [view.displayName, view.phase])).toEqual([
      ['scraper', 'Failed'],
      ['dom', 'Omitted'],
      ['screenshot', 'Omitted'],
    ]);
    expect(computeProgress(graph, plan)).toEqual({ done: 0, total: 3 });
  });
});

it('lists the items of a loop in order, also outside the plan', () => {
  const items = (loop: string, ...indexes: number[]) =>
    indexes.map(index =>
      node(`.${loop}(${index}:day)`, { type: 'Pod', phase: 'Succeeded' }),
    );
  const graph = buildStepGraph({
    workflowName: NAME,
    nodes: byId(...items('load', 10, 0, 2), ...items('onExit.tell', 1, 0)),
    plan: [step('.load', { loop: true })],
  });
  expect(graph.map(({ displayName }) => displayName)).toEqual([
    'load(0:day)',
    'load(2:day)',
    'load(10:day)',
    'onExit.tell(0:day)',
    'onExit.tell(1:day)',
  ]);
});

it.each([
  ['migrate: Error (exit code 3)', 'migrate'],
  ['init: Error (exit code 64): artifact data failed to load', 'init'],
  ['main: Error (exit code 1)', undefined],
  [
    'wait: Error (exit code 64): open /out: no such file or directory',
    undefined,
  ],
  ['error: the pod was deleted', undefined],
])(
  'takes the container whose log tells the cause from "%s"',
  (message, expected) => {
    const [view] = buildStepGraph({
      workflowName: NAME,
      nodes: byId(node('.load', { type: 'Pod', phase: 'Error', message })),
      plan: [step('.load')],
    });
    expect(view).toMatchObject({ phase: 'Error' });
    expect(view?.failedContainer).toBe(expected);
  },
);
