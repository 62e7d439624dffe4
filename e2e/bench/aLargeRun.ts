import { createHash } from 'node:crypto';
import {
  aTarball,
  type ArgoNode,
  type ArgoTask,
  type ArgoTemplate,
  type ArgoWorkflowSpec,
} from './backend';

/** How the steps before the gate come about. */
export type Shape = 'loop' | 'retried groups' | 'tasks' | 'gates' | 'sequence';

export const GATE = 'review';
export const PACKED_FILE = 'part.csv';
const TIME = '2026-11-23T12:00:00Z';
const LATER = '2026-11-23T12:00:01Z';
const ARCHIVE = aTarball({ [PACKED_FILE]: 'region,revenue\nemea,804001\n' });
const FILE_LIST = JSON.stringify({
  version: 1,
  step: 'item',
  artifacts: [
    {
      artifact: 'part',
      bytes: ARCHIVE.length,
      sha256: createHash('sha256').update(ARCHIVE).digest('hex'),
      contentType: 'application/gzip',
    },
  ],
});
const PROPOSAL = JSON.stringify({ actions: [{ id: 'a', title: 'Publish' }] });
const container = { image: 'agent' };

/** The entrypoint, the group, the proposal, the gate and the step after it also count as planned tasks. */
const OTHER_TASKS = 5;

/** In the shape `gates`, every tenth task is a gate of its own, which waits too. */
const isGateTask = (shape: Shape, index: number) =>
  shape === 'gates' && index % 10 === 0;

const range = (length: number) => Array.from({ length }, (_, index) => index);

function planWork(shape: Shape, steps: number): ArgoTemplate[] {
  const loop = (template: string, count: number): ArgoTemplate => ({
    name: 'work',
    dag: { tasks: [{ name: 'fan', template, withSequence: { count } }] },
  });
  const item = { name: 'item', container };
  if (shape === 'loop') return [loop('item', steps), item];
  if (shape === 'retried groups')
    return [
      loop('group', steps),
      { name: 'group', dag: { tasks: [{ name: 'a', template: 'item' }] } },
      { ...item, retryStrategy: { limit: '2' } },
    ];
  // As in a generated Workflow, each task has its own template. Every other task is a loop with one item.
  const tasks = range(steps).map((index): ArgoTask => ({
    name: `t${index}`,
    template: isGateTask(shape, index) ? 'gate' : `item-${index}`,
    ...(index % 2 === 1 && { withItems: [0] }),
  }));
  return [
    shape === 'sequence'
      ? { name: 'work', steps: tasks.map(task => [task]) }
      : { name: 'work', dag: { tasks } },
    ...range(steps).map(index => ({ name: `item-${index}`, container })),
  ];
}

/** A pipeline with about `count` steps, then a proposal, a gate and a last step. */
export function aLargeSpec(shape: Shape, count: number): ArgoWorkflowSpec {
  const tasks = [
    { name: 'work', template: 'work' },
    { name: 'propose', template: 'step', depends: 'work' },
    { name: GATE, template: 'gate', depends: 'propose' },
    { name: 'publish', template: 'step', depends: GATE },
  ];
  return {
    entrypoint: 'main',
    templates: [
      { name: 'main', dag: { tasks } },
      { name: 'step', container },
      { name: 'gate', suspend: {} },
      ...planWork(shape, count - OTHER_TASKS),
    ],
  };
}

/** Argo's nodes while that pipeline waits at its gate. Each step has an output, a log, a file list and an archive. */
export function buildLargeRun(
  shape: Shape,
  count: number,
  { name: run, folder }: { name: string; folder: string },
): {
  nodes: Record<string, ArgoNode>;
  objects: Map<string, Buffer | string>;
  /** The node ID of one of the many steps. */
  stepId: string;
} {
  const nodes: Record<string, ArgoNode> = {};
  const objects = new Map<string, Buffer | string>();
  let total = 0;
  const add = (
    boundary: ArgoNode | undefined,
    path: string,
    type: ArgoNode['type'],
    after: readonly ArgoNode[],
    fields: Partial<ArgoNode> = {},
  ): ArgoNode => {
    const id = boundary ? `${run}-${(total += 1)}` : run;
    const node: ArgoNode = {
      id,
      name: (boundary?.name ?? run) + path,
      displayName: path.replace(/.*\./, '') || run,
      type,
      phase: 'Succeeded',
      boundaryID: boundary?.id,
      startedAt: TIME,
      finishedAt: TIME,
      ...fields,
    };
    nodes[id] = node;
    for (const parent of after) (parent.children ??= []).push(id);
    return node;
  };
  const store = (name: string, path: string, content: Buffer | string) => {
    objects.set(folder + path, content);
    return { name, s3: { key: folder + path } };
  };
  const describeStep = (index: number, templateName: string) => ({
    templateName,
    inputs: { parameters: [{ name: 'index', value: `${index}` }] },
    outputs: {
      exitCode: '0',
      parameters: [{ name: 'rows', value: `${index * 7}` }],
      artifacts: [
        store('main-logs', `${index}/main.log`, 'done\n'),
        store('manifest', `${index}/manifest.json`, FILE_LIST),
        store('part', `${index}/part.tgz`, ARCHIVE),
      ],
    },
  });

  const running = { phase: 'Running', finishedAt: undefined } as const;
  const root = add(undefined, '', 'DAG', [], {
    ...running,
    templateName: 'main',
  });
  const type = shape === 'sequence' ? 'Steps' : 'DAG';
  const work = add(root, '.work', type, [root], { templateName: 'work' });
  const isLoop = shape === 'loop' || shape === 'retried groups';
  let before = isLoop ? add(work, '.fan', 'TaskGroup', [work]) : work;
  let stepId = '';
  const addStep = (index: number): ArgoNode => {
    const item = `.fan(${index}:${index})`;
    const task = `.t${index}${index % 2 === 1 ? '(0:0)' : ''}`;
    if (isGateTask(shape, index))
      return add(work, task, 'Suspend', [work], {
        ...running,
        templateName: 'gate',
        startedAt: LATER,
      });
    const fields = describeStep(index, isLoop ? 'item' : `item-${index}`);
    if (shape === 'retried groups') {
      const group = add(work, item, 'DAG', [before], { templateName: 'group' });
      const retry = add(group, '.a', 'Retry', [group], fields);
      stepId = retry.id;
      return add(group, '.a(0)', 'Pod', [retry], fields);
    }
    const row = shape === 'sequence' ? `[${index}]` : '';
    let parent = row ? add(work, row, 'StepGroup', [before]) : before;
    if (!isLoop && !row && index % 2 === 1)
      parent = add(work, `.t${index}`, 'TaskGroup', [work]);
    const pod = add(work, isLoop ? item : row + task, 'Pod', [parent], fields);
    if (row) before = pod;
    stepId = pod.id;
    return pod;
  };
  const pods = range(count - OTHER_TASKS).map(addStep);
  const last =
    shape === 'sequence' ? [before] : pods.filter(pod => pod.type === 'Pod');
  const propose = add(root, '.propose', 'Pod', last, {
    templateName: 'step',
    outputs: { artifacts: [store('proposal', 'proposal.json', PROPOSAL)] },
  });
  add(root, `.${GATE}`, 'Suspend', [propose], {
    ...running,
    templateName: 'gate',
  });
  return { nodes, objects, stepId };
}
