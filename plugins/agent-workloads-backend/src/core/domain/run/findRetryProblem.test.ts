import { aWorkflow } from '../../../testUtils';
import { listGateProposals } from '../gate/evidence';
import { findUnreachedGate } from '../gate/unopenedGates';
import type {
  ArgoNode,
  ArgoTask,
  ArgoTemplate,
  ArgoWorkflowSpec,
} from '../argo/types';
import { findRetryProblem } from './findRetryProblem';
import { readWorkflow } from './readWorkflow';
import { RUN_KINDS } from './runKind';
import { omitSurroundings } from './digestVersions';
import { listStepsBefore, type RunTrace } from './runTrace';

const ON_ERROR = { retryStrategy: { limit: '2', retryPolicy: 'OnError' } };
const OPT_OUT = { retryStrategy: { limit: '0' } };

const call = (name: string, depends?: string): ArgoTask => ({
  name,
  template: name,
  depends,
});
const dag = (...tasks: ArgoTask[]) => ({
  dag: { tasks: [call('propose'), call('gate', 'propose'), ...tasks] },
});
const node = (
  path: string,
  type: string,
  phase: ArgoNode['phase'],
  children: string[] = [],
  artifact?: string,
): ArgoNode => ({
  id: `run${path}`,
  name: `run${path}`,
  displayName: path.split('.').at(-1) ?? '',
  type,
  phase,
  children: children.map(child => `run${child}`),
  ...(artifact && {
    outputs: {
      artifacts: [{ name: artifact, s3: { key: `runs/${artifact}` } }],
    },
  }),
});

function aRun(
  main: Partial<ArgoTemplate>,
  spec: ArgoWorkflowSpec,
  nodes: ArgoNode[] = [],
  kind = RUN_KINDS.environment,
) {
  const workflow = aWorkflow('waiting');
  const templates = [
    { name: 'main', ...main },
    { name: 'gate', suspend: {} },
    { name: 'propose', container: {} },
    { name: 'pay', container: {} },
    { name: 'once', container: {}, ...OPT_OUT },
    { name: 'group', steps: [[call('once')]] },
  ];
  return readWorkflow(
    {
      ...workflow,
      metadata: { ...workflow.metadata, name: 'run', annotations: {} },
      spec: { ...workflow.spec, shutdown: spec.shutdown },
      status: {
        nodes: Object.fromEntries(nodes.map(each => [each.id, each])),
        storedWorkflowTemplateSpec: { entrypoint: 'main', templates, ...spec },
        storedTemplates: {
          'namespaced/shared/all': {
            name: 'all',
            steps: [[call('once')]],
            ...OPT_OUT,
          },
          'namespaced/shared/once': { name: 'once', container: {} },
        },
      },
    },
    { kind, prefix: 'runs/' },
  );
}

describe.each([
  ['spec', ON_ERROR],
  ['templateDefaults', { templateDefaults: ON_ERROR }],
])('OnError in %s', (_, spec) => {
  it('lets a run continue whose acting step has opted out', () => {
    const main = dag(call('once', 'gate'), call('pay', 'propose'));
    expect(findRetryProblem(aRun(main, spec))).toBeUndefined();
  });

  it.each<[string, Partial<ArgoTemplate>, string]>([
    ['a later task', dag(call('once', 'gate'), call('pay', 'once')), 'pay'],
    ['a later step', { steps: [[call('gate')], [call('pay')]] }, 'pay'],
    ['a group', dag(call('group', 'gate')), 'group'],
    ['a hook', dag({ ...call('once', 'gate'), onExit: 'pay' }), 'pay'],
    [
      'a step of another WorkflowTemplate',
      dag({
        name: 'all',
        depends: 'gate',
        templateRef: { name: 'shared', template: 'all' },
      }),
      'once',
    ],
  ])('names %s that inherits it', (__, main, name) => {
    expect(findRetryProblem(aRun(main, spec))?.message).toContain(
      `to the template ${name}.`,
    );
  });
});

it('accepts any default if the whole pipeline opts out', () => {
  const spec = {
    retryStrategy: { retryPolicy: 'Always' },
    templateDefaults: OPT_OUT,
  };
  expect(
    findRetryProblem(aRun(dag(call('pay', 'gate')), spec)),
  ).toBeUndefined();
});

it.each([
  ['(1)', 'DAG', 'GateRetried'],
  ['(0).propose(1)', 'Pod', undefined],
])('stops a second try only if it has a gate: run%s', (path, type, code) => {
  const run = aRun(dag(), ON_ERROR, [node(path, type, 'Running')]);
  expect(findRetryProblem(run)?.code).toBe(code);
});

it('keeps the report of a stopped step, whose Retry node Argo leaves running', () => {
  const run = aRun(dag(call('once', 'gate')), { shutdown: 'Stop' }, [
    node('.once', 'Retry', 'Running', ['.once(0)']),
    node('.once(0)', 'Pod', 'Failed', [], 'result'),
  ]);
  expect(run.graph.at(-1)).toMatchObject({ id: 'run.once', phase: 'Failed' });
  expect(run.artifacts).toMatchObject([{ step: 'once', artifact: 'result' }]);
});

it('reads the steps, the proposal and an omitted gate as it does without retries', () => {
  const tasks = [
    call('group'),
    call('gate', 'group'),
    call('pay', 'group'),
    { ...call('gate', 'pay'), name: 'second' },
  ];
  const once = '(0).group(0)[0].once';
  const nodes = [
    node('(0).second', 'Skipped', 'Omitted'),
    node('(0).pay', 'Retry', 'Failed', ['(0).pay(0)']),
    node('(0).pay(0)', 'Pod', 'Failed', ['(0).second']),
    node('(0).gate', 'Retry', 'Running', ['(0).gate(0)']),
    node('(0).gate(0)', 'Suspend', 'Running'),
    node('', 'Retry', 'Running', ['(0)']),
    node('(0)', 'DAG', 'Running', ['(0).group']),
    node('(0).group', 'Retry', 'Succeeded', ['(0).group(0)'], 'proposal'),
    {
      ...node(
        '(0).group(0)',
        'Steps',
        'Succeeded',
        [once, '(0).gate', '(0).pay'],
        'proposal',
      ),
      outboundNodes: [`run${once}(0)`],
    },
    node(once, 'Retry', 'Succeeded', [`${once}(0)`], 'proposal'),
    node(`${once}(0)`, 'Pod', 'Succeeded', [], 'proposal'),
  ];
  const run = aRun({ dag: { tasks } }, ON_ERROR, nodes);
  expect(run.graph.map(({ displayName }) => displayName)).toEqual([
    'once',
    'gate',
    'pay',
    'second',
  ]);
  expect(listGateProposals(run, 'run(0).gate(0)')).toMatchObject([
    { step: 'once' },
  ]);
  expect(findUnreachedGate(run, 'run(0).gate(0)')?.displayName).toBe('second');

  const { trace } = aRun(
    { dag: { tasks } },
    ON_ERROR,
    nodes,
    RUN_KINDS.connected,
  );
  const listBefore = (source: RunTrace) =>
    listStepsBefore(source, 'run(0).gate(0)').map(step => step.displayName);
  expect(listBefore(trace)).toContain('once');
  expect(listBefore(omitSurroundings(trace))).toEqual(['group']);
});
