import { aWorkflow } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import { buildEvidence, computeEvidenceDigest } from '../gate/evidence';
import type { ArgoNode, ArgoTask, ArgoTemplate } from '../argo/types';
import { formatNodeTitle } from '../argo/nodes/formatNodeTitle';
import { applyDigestVersion } from './digestVersions';
import { readWorkflow } from './readWorkflow';
import { type Run } from './Run';
import { RUN_KINDS } from './runKind';

const node = (
  path: string,
  type: string,
  children: string[] = [],
  value?: string,
): ArgoNode => ({
  id: path,
  name: `run${path}`,
  displayName: path.split('.').at(-1) ?? '',
  type,
  phase: 'Succeeded',
  children,
  ...(value && { outputs: { parameters: [{ name: 'plan', value }] } }),
});
const GROUP: ArgoTemplate = {
  name: 'group',
  dag: {
    tasks: [
      { name: 'plan', template: 'work' },
      { name: 'ask', template: 'ask', depends: 'plan' },
    ],
  },
};

/** A run of the task `a`, and then `z`. */
function read(
  task: Partial<ArgoTask>,
  nodes: ArgoNode[],
  isConnected = false,
): Run {
  const templates: ArgoTemplate[] = [
    {
      name: 'main',
      dag: {
        tasks: [
          { name: 'a', ...task },
          { name: 'z', template: 'work', depends: 'a' },
        ],
      },
    },
    {
      name: 'loop',
      dag: {
        tasks: [
          { name: 'ask', template: 'ask' },
          { name: 'again', template: 'loop', depends: 'ask' },
        ],
      },
    },
    { name: 'work', container: {} },
    { name: 'ask', suspend: {} },
    GROUP,
  ];
  const status = {
    nodes: Object.fromEntries(nodes.map(one => [one.id, one])),
    storedWorkflowTemplateSpec: { entrypoint: 'main', templates },
    storedTemplates: { 'namespaced/lib/group': GROUP },
  };
  return readWorkflow(
    aWorkflow('waiting', { metadata: { name: 'run' }, status }),
    {
      kind: isConnected ? RUN_KINDS.connected : RUN_KINDS.environment,
      prefix: 'runs/',
      connection: isConnected ? aConnectedNamespace() : undefined,
    },
  );
}
const group = (path: string, plan = 'none') => [
  node(path, 'DAG', [`${path}.plan`]),
  node(`${path}.plan`, 'Pod', [`${path}.ask`], plan),
  node(`${path}.ask`, 'Suspend'),
];
const draw = ({ graph }: Run) =>
  graph.map(({ id, children }) => [id, ...children].join(' > ')).sort();
const digest = (run: Run, id: string) =>
  computeEvidenceDigest(buildEvidence(run, id, []));
const LOOP = { template: 'group', withItems: ['eu', 'us'] };

describe.each([false, true])('the graph (connected: %s)', isConnected => {
  it.each<[string, Partial<ArgoTask>, string, ArgoNode[]]>([
    [
      'a loop over a group',
      LOOP,
      '.a(0:eu)',
      [node('.a', 'TaskGroup', ['.a(0:eu)'])],
    ],
    [
      'a retried group',
      { template: 'group' },
      '.a(0)',
      [node('.a', 'Retry', ['.a(0)'])],
    ],
    ['an inline group', { inline: GROUP }, '.a', []],
    [
      'a referenced group',
      { templateRef: { name: 'lib', template: 'group' } },
      '.a',
      [],
    ],
    [
      'a chosen template',
      { template: '{{workflow.parameters.kind}}' },
      '.a',
      [],
    ],
  ])('follows %s', (_, task, path, around) => {
    expect(draw(read(task, [...around, ...group(path)], isConnected))).toEqual([
      `${path}.ask > planned:z`,
      `${path}.plan > ${path}.ask`,
      'planned:z',
    ]);
  });

  it('shows only the rounds of a recursion that began', () => {
    const nodes = [
      node('.a', 'DAG', ['.a.ask']),
      node('.a.ask', 'Suspend', ['.a.again']),
      node('.a.again', 'DAG', ['.a.again.ask']),
      node('.a.again.ask', 'Suspend'),
    ];
    expect(draw(read({ template: 'loop' }, nodes, isConnected))).toEqual([
      '.a.again.ask > planned:z',
      '.a.ask > .a.again.ask',
      'planned:z',
    ]);
  });
});

it('shows a retried gate with its details, and the exit handler last', () => {
  const run = read(
    { template: 'ask' },
    [
      node('.a', 'Retry', ['.a(0)']),
      node('.a(0)', 'Suspend', ['.z']),
      node('.z', 'Pod'),
      node('.onExit', 'Pod'),
    ],
    true,
  );
  expect(draw(run)).toEqual(['.a(0) > .z', '.onExit', '.z > .onExit']);
  expect(run.graph[0]?.suspend?.isGate).toBe(true);
});

describe('the evidence', () => {
  const GATE = '.a(0:eu).ask';

  it('has the values of its own branch', () => {
    const own = group('.a(0:eu)', 'eu');
    const both = read(LOOP, [...own, ...group('.a(1:us)', 'us')]);
    expect(digest(both, GATE)).toBe(digest(read(LOOP, own), GATE));
    expect(buildEvidence(both, GATE, []).outputs).toEqual({
      plan: { outputs: { plan: 'eu' } },
    });
    expect(
      buildEvidence(applyDigestVersion(both, 3), GATE, []).outputs,
    ).toEqual({ plan: { outputs: { plan: 'us' } } });
  });

  it('covers what ran before an exit handler, and its inputs, except at older gates', () => {
    const run = read(
      { template: 'work' },
      [
        node('', 'DAG', ['.a', '.hooks.running']),
        { ...node('.a', 'Pod', [], 'plan'), boundaryID: '' },
        node('.hooks.running', 'Pod', [], 'late'),
        {
          ...node('.onExit', 'DAG', ['.onExit.ask']),
          inputs: { parameters: [{ name: 'env', value: 'production' }] },
        },
        { ...node('.onExit.ask', 'Suspend'), boundaryID: '.onExit' },
      ],
      true,
    );
    const [current, older] = ([5, 4] as const).map(
      version =>
        buildEvidence(applyDigestVersion(run, version), '.onExit.ask', [])
          .values,
    );
    const { parameters } = current ?? {};
    expect(current).toEqual({
      parameters,
      groups: [expect.any(String)],
      steps: { '.a': { outputs: expect.any(String) } },
    });
    expect(older).toEqual({ parameters, steps: {} });
  });

  it('covers the end of a value that is cut', () => {
    const [first, second] = ['a', 'b'].map(end =>
      digest(read(LOOP, group('.a(0:eu)', end.padStart(300_000))), GATE),
    );
    expect(first).not.toBe(second);
  });

  it('leaves out the answer, also where Argo copies it', () => {
    const [before, after] = [undefined, 'yes'].map(answer =>
      digest(
        read(
          { template: 'ask' },
          [
            node('.a', 'Retry', ['.a(0)'], answer),
            node('.a(0)', 'Suspend', [], answer),
          ],
          true,
        ),
        '.a(0)',
      ),
    );
    expect(after).toBe(before);
  });
});

it.each([
  ['run', undefined],
  ['run.eu[1].ask', 'eu / ask'],
  ['run[0].host(1:a.b[0]).ask(0)', 'host(1:a.b[0]) / ask'],
  ['run[1].again[1].again[0].ask(1)', 'again ×2 / ask (try 2)'],
])('gives the node %s the title %s', (name, title) => {
  expect(formatNodeTitle('run', name)).toBe(title);
});
