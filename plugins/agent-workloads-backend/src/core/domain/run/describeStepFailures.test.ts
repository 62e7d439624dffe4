import type { ArgoNode, ArgoTemplate, Workflow } from '../argo/types';
import {
  describeEndingSteps,
  describeToleratedSteps,
} from './describeStepFailures';
import { listStepFailures } from './listStepFailures';
import { readWorkflow } from './readWorkflow';
import { RUN_KINDS } from './runKind';

const EXIT = 'main: Error (exit code 1)';
const ids = (paths: string[]) => paths.map(path => `job${path}`);

/** Each row is a node: its name after the Workflow's, its type and phase, and its children. Rows end in their order. */
type Row = [path: string, state: string, children?: string[], message?: string];

function read(
  rows: Row[],
  options: { templates?: ArgoTemplate[]; phase?: 'Succeeded' } = {},
) {
  const nodes = rows.map(([path, state, children = [], message], second) => {
    const [type, phase] = state.split(' ');
    return {
      id: `job${path}`,
      name: `job${path}`,
      displayName: path.split(/\.(?![^(]*\))/).at(-1) || 'job',
      type,
      phase,
      templateName: path ? undefined : 'main',
      boundaryID: ['', '.onExit'].includes(path) ? undefined : 'job',
      message: message ?? (state === 'Pod Failed' ? EXIT : undefined),
      finishedAt: new Date(second * 1000).toISOString(),
      children: ids(children),
    } as ArgoNode;
  });
  const workflow = {
    metadata: { name: 'job' },
    spec: { templates: options.templates },
    status: {
      phase: options.phase ?? 'Failed',
      nodes: Object.fromEntries(nodes.map(node => [node.id, node])),
    },
  } as Workflow;
  return readWorkflow(workflow, { kind: RUN_KINDS.connected, prefix: '' });
}

const MAY_FAIL = { name: 'lint', continueOn: { failed: true } };

it.each<[string, Row[], string[], ...ArgoTemplate[]]>([
  [
    'a step after one that may fail',
    [
      ['', 'Steps Failed'],
      ['[0]', 'StepGroup Succeeded'],
      ['[0].lint', 'Pod Failed'],
      ['[1]', 'StepGroup Failed'],
      ['[1].deploy', 'Pod Failed'],
    ],
    ['[1].deploy'],
  ],
  [
    'a step beside one that may fail',
    [
      ['', 'Steps Failed'],
      ['[0]', 'StepGroup Failed'],
      ['[0].test', 'Pod Failed'],
      ['[0].lint', 'Pod Failed'],
    ],
    ['[0].test'],
    { name: 'main', steps: [[{ name: 'test' }, MAY_FAIL]] },
  ],
  [
    'both parallel steps if the template is unknown',
    [
      ['', 'Steps Failed'],
      ['[0]', 'StepGroup Failed'],
      ['[0].test', 'Pod Failed'],
      ['[0].lint', 'Pod Failed'],
    ],
    ['[0].lint', '[0].test'],
  ],
  [
    'no step if Argo could not start the next one',
    [
      ['', 'Steps Failed', [], 'failed to resolve {{steps.x}}'],
      ['[0]', 'StepGroup Succeeded'],
      ['[0].lint', 'Pod Failed'],
      ['[1]', 'StepGroup Error', [], 'failed to resolve {{steps.x}}'],
    ],
    [],
  ],
  [
    'a task after a group whose failure the DAG got over',
    [
      ['', 'DAG Failed', ['.checks']],
      ['.checks', 'DAG Failed', ['.checks.lint']],
      ['.checks.lint', 'Pod Failed', ['.fix']],
      ['.fix', 'Skipped Skipped', ['.build']],
      ['.build', 'Pod Succeeded', ['.deploy']],
      ['.deploy', 'Pod Failed'],
    ],
    ['.deploy'],
  ],
  [
    'a task that was rolled back, and held back another',
    [
      ['', 'DAG Failed', ['.deploy']],
      ['.deploy', 'Pod Failed', ['.rollback', '.verify']],
      ['.rollback', 'Pod Succeeded'],
      ['.verify', 'Skipped Omitted'],
    ],
    ['.deploy'],
  ],
  [
    'a task and its failed rollback',
    [
      ['', 'DAG Failed', ['.deploy']],
      ['.deploy', 'Pod Failed', ['.rollback']],
      ['.rollback', 'Pod Failed'],
    ],
    ['.rollback', '.deploy'],
  ],
  [
    'a task that may fail, if Argo failed the DAG for nothing else',
    [
      ['', 'DAG Failed', ['.lint']],
      ['.lint', 'Pod Failed', ['.report']],
      ['.report', 'Skipped Skipped'],
    ],
    ['.lint'],
    { name: 'main', dag: { tasks: [MAY_FAIL] } },
  ],
  [
    'the last try of a retried group',
    [
      ['', 'Retry Failed', ['(0)', '(1)']],
      ['(0)', 'DAG Failed'],
      ['(0).build', 'Pod Failed'],
      ['(1)', 'DAG Failed'],
      ['(1).build', 'Pod Succeeded'],
      ['(1).deploy', 'Pod Failed'],
    ],
    ['(1).deploy'],
  ],
  [
    'the step, and not the hooks that failed after it',
    [
      ['', 'DAG Failed', ['.deploy']],
      ['.deploy', 'Pod Failed', ['.deploy.onExit']],
      ['.deploy.onExit', 'Pod Failed'],
      ['.onExit', 'Pod Failed'],
    ],
    ['.deploy'],
  ],
  [
    'the exit handler of an entrypoint that succeeded',
    [
      ['', 'DAG Succeeded'],
      ['.lint', 'Pod Failed'],
      ['.onExit', 'Steps Failed'],
      ['.onExit[0]', 'StepGroup Failed'],
      ['.onExit[0].notify', 'Pod Failed'],
    ],
    ['.onExit[0].notify'],
  ],
  [
    'a task whose name is like that of a hook',
    [
      ['', 'DAG Failed'],
      ['.hooks', 'DAG Failed'],
      ['.hooks.migrate', 'Pod Failed'],
    ],
    ['.hooks.migrate'],
  ],
  [
    'also a step that may fail, if it used up the time of the run',
    [
      ['', 'Steps Failed'],
      ['[0]', 'StepGroup Succeeded'],
      [
        '[0].slow',
        'Pod Failed',
        [],
        'Pod was active on the node longer than the specified deadline',
      ],
      ['[1]', 'StepGroup Failed'],
      ['[1].end', 'Pod Failed', [], 'Step exceeded its deadline'],
    ],
    ['[1].end', '[0].slow'],
  ],
  [
    'the pod of a container set',
    [
      ['', 'Pod Failed', ['.a']],
      ['.a', 'Container Failed'],
    ],
    [''],
  ],
])('blames %s', (_name, rows, expected, ...templates) => {
  const run = read(rows, { templates });
  expect(run.endedBy).toEqual(ids(expected));
});

it.each<[string, Row[]]>([
  [
    'steps',
    [
      ['.onExit', 'Steps Failed'],
      ['.onExit[0]', 'StepGroup Failed'],
      ['.onExit[0].notify', 'Pod Failed', [], 'no route'],
    ],
  ],
  [
    'a DAG',
    [
      ['.onExit', 'DAG Failed'],
      ['.onExit.notify', 'Pod Failed', [], 'no route'],
    ],
  ],
])('names the step of an exit handler made of %s', (_, rows) => {
  const run = read([['', 'Pod Succeeded'], ...rows]);
  expect(run.graph.at(-1)?.title).toBe('notify (exit handler)');
  expect(describeEndingSteps(run)?.message).toBe(
    'Step notify (exit handler): no route',
  );
});

const items = (phases: string[]) =>
  phases.map((phase, i): Row => [`[1].index(${i}:t.${i})`, `Pod ${phase}`]);

it('counts the failed items of a loop, and a tolerated step', () => {
  const run = read([
    ['', 'Steps Failed'],
    ['[0]', 'StepGroup Succeeded'],
    ['[0].lint', 'Pod Failed'],
    ['[1]', 'StepGroup Failed'],
    ...items(['Failed', 'Succeeded', 'Failed']),
  ]);
  expect(describeEndingSteps(run)?.message).toBe(
    'index: 2 of 3 failed. Step lint failed without ending the run',
  );
});

it('names the failures of a run that completed', () => {
  const run = read(
    [
      ['', 'Steps Succeeded'],
      ['[0].lint', 'Pod Failed'],
      ...items(['Succeeded', 'Failed']),
    ],
    { phase: 'Succeeded' },
  );
  expect(run.endedBy).toEqual([]);
  expect(describeToleratedSteps(run)?.message).toBe(
    'In index, 1 of 2 failed: index(1:t.1). Step lint failed without ending the run',
  );
});

it('tells steps of one name apart, and counts the items that never reached them', () => {
  const run = read([
    ['', 'DAG Failed'],
    ['.region', 'TaskGroup Failed'],
    ['.region(0:eu)', 'DAG Failed'],
    ['.region(0:eu).deploy', 'Pod Failed'],
    ['.region(1:us).deploy', 'Pod Succeeded'],
    ['.region(2:ap).skip', 'Pod Succeeded'],
  ]);
  expect(describeEndingSteps(run)?.message).toBe(
    'region / deploy: 1 of 3 failed',
  );
});

it('counts a step once, however often it was tried', () => {
  const { graph, endedBy } = read([
    ['', 'Retry Failed', ['(0)', '(1)', '(2)']],
    ['(0).build', 'Pod Failed'],
    ['(1).build', 'Pod Succeeded'],
    ['(1).deploy', 'Pod Failed'],
    ['(2)', 'DAG Failed'],
    ['(2).fetch', 'Retry Succeeded', ['(2).fetch(0)', '(2).fetch(1)']],
    ['(2).fetch(0)', 'Pod Failed'],
    ['(2).fetch(1)', 'Pod Succeeded'],
    ['(2).deploy', 'Pod Failed'],
  ]);
  expect(listStepFailures(graph, endedBy)).toEqual([
    { effect: 'EndedRun', nodeIds: ['job(2).deploy'] },
    { effect: 'Recovered', nodeIds: ['job(0).build'] },
    { effect: 'Recovered', nodeIds: ['job(2).fetch'] },
  ]);
});
