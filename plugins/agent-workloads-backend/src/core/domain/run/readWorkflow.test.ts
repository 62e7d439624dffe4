import zlib from 'node:zlib';
import { aPipelineSpec, aWorkflow, NODE_IDS } from '../../../testUtils';
import retriedRunning from '../__fixtures__/case-retried-running.json';
import terminated from '../__fixtures__/case-terminated.json';
import invalid from '../__fixtures__/case-invalid.json';
import nested from '../__fixtures__/dag-nested.json';
import suspended from '../__fixtures__/gate-2-suspended.json';
import succeeded from '../__fixtures__/gate-4-succeeded.json';
import large from '../__fixtures__/large-compressed-suspended.json';
import loops from '../__fixtures__/loops-dag.json';
import type { Workflow } from '../argo/types';
import {
  packNodes,
  readNodes,
  type NodeCompression,
} from '../argo/nodes/nodes';
import {
  listUpstreamNodes,
  computeEvidenceDigest,
  buildEvidence,
} from '../gate/evidence';
import { computePipelineDigest } from './pipelineDigest';
import { readWorkflow } from './readWorkflow';
import { describeRetriedStep } from './retriedStep';
import { RUN_KINDS } from './runKind';

const PREFIX = 'runs/demo/workload-uid-1/competitors/workflow-uid-1/';
/** Argo's JSON, with the type that the reader expects. */
const recorded = (json: object) => json as unknown as Workflow;
const read = (workflow: Workflow, prefix = PREFIX) =>
  readWorkflow(workflow, { kind: RUN_KINDS.environment, prefix });
const shown = (workflow: Workflow) =>
  Object.fromEntries(
    read(workflow).graph.map(({ id, displayName, phase, children }) => [
      id,
      [displayName, phase, ...children],
    ]),
  );

describe('runs recorded from Argo', () => {
  it('at a gate show what ran, what waits and what will come', () => {
    const run = read(recorded(suspended), 'lab/gate-5wnvz');
    expect(shown(recorded(suspended))).toEqual({
      'gate-5wnvz-2803918896': [
        'A',
        'Succeeded',
        'gate-5wnvz-2854251753',
        'gate-5wnvz-2837474134',
      ],
      'gate-5wnvz-2854251753': ['B', 'Succeeded', 'gate-5wnvz-3909492150'],
      'gate-5wnvz-2837474134': ['C', 'Succeeded', 'gate-5wnvz-3909492150'],
      'gate-5wnvz-3909492150': ['gate', 'Waiting', 'planned:D'],
      'planned:D': ['D', 'NotStarted'],
    });
    expect(run.progress).toEqual({ done: 3, total: 5 });
    expect(run.gates.map(({ displayName }) => displayName)).toEqual(['gate']);
    expect(run.outputs.A).toEqual({ outputs: { size: '85' } });
    expect(
      run.artifacts.map(({ step, artifact }) => `${step}/${artifact}`),
    ).toContain('A/report');
  });

  it('say why a step is tried again', () => {
    const { graph } = read(recorded(retriedRunning));
    expect(describeRetriedStep(graph)?.message).toBe(
      'Step s failed once and is tried again: Exit code 3',
    );
    expect(
      describeRetriedStep(read(recorded(succeeded)).graph),
    ).toBeUndefined();
  });

  it('at their end are done', () => {
    const run = read(recorded(succeeded));
    expect(run).toMatchObject({
      phase: 'Succeeded',
      ended: true,
      progress: { done: 5, total: 5 },
    });
    expect(run.graph.every(({ phase }) => phase === 'Succeeded')).toBe(true);
  });

  it('at an error of Argo have ended too', () => {
    const { status } = recorded(succeeded);
    const failed = {
      ...recorded(succeeded),
      status: { ...status, phase: 'Error' },
    };
    expect(read(failed as Workflow)).toMatchObject({ ended: true });
  });

  it('fold single tries into their step', () => {
    expect(read(recorded(retriedRunning)).graph).toMatchObject([
      { displayName: 's', type: 'Pod', phase: 'Running', attempts: 2 },
    ]);
  });

  it('that were terminated say so', () => {
    const run = read(recorded(terminated));
    expect(run).toMatchObject({
      ended: true,
      phase: 'Failed',
      message: "Stopped with strategy 'Terminate'",
    });
    expect(
      run.graph.map(({ displayName, phase }) => `${displayName} ${phase}`),
    ).toEqual(['s Succeeded', 'never Failed']);
  });

  it('that Argo refused have no nodes and a message', () => {
    const run = read(recorded(invalid));
    expect(run).toMatchObject({
      ended: true,
      message: expect.stringContaining('invalid spec'),
    });
  });

  it('connect the steps of groups inside groups', () => {
    const run = read(recorded(nested));
    const byId = new Map(run.graph.map(view => [view.id, view]));
    const next = (name: string) =>
      run.graph
        .find(view => view.name.endsWith(name))
        ?.children.map(id => byId.get(id)?.name.split('.').slice(1).join('.'));
    expect(run.graph).toHaveLength(16);
    expect(next('.A.A')).toEqual(['A.B', 'A.C']);
    expect(next('.A.D')).toEqual(['B.A', 'C.A']);
    expect(next('.B.D')).toEqual(['D.A']);
  });

  it('show an item of a loop each', () => {
    const run = read(recorded(loops));
    expect(run.graph.length).toBeGreaterThan(2);
    expect(run.progress.done).toBe(run.progress.total);
  });
});

describe('nodes that Argo packed', () => {
  const { nodes = {} } = recorded(suspended).status ?? {};

  it.each<NodeCompression>(['gzip', 'zstd', 'brotli'])(
    'with %s are read',
    algorithm => {
      const compressedNodes = packNodes(nodes, algorithm);
      expect(readNodes({ compressedNodes })).toEqual({
        nodes,
        compression: algorithm,
      });
    },
  );

  it('are read from what Argo recorded of a run of 3,503 nodes', () => {
    const run = read(recorded(large));
    expect(Object.keys(run.nodes)).toHaveLength(3503);
    expect(run.gates.filter(gate => gate.phase === 'Running')).toMatchObject([
      { displayName: 'gate' },
    ]);
    expect(run.nodesProblem).toBeUndefined();
  });

  it('count less than nodes that stand beside them, as for Argo', () => {
    const compressedNodes = packNodes({}, 'gzip');
    expect(readNodes({ nodes, compressedNodes })).toEqual({ nodes });
  });

  it.each<NodeCompression>(['gzip', 'zstd', 'brotli'])(
    'with %s beyond any sensible size are a problem and no crash',
    algorithm => {
      const huge = { a: ' '.repeat(65 * 1024 * 1024) };
      // At its default quality, Brotli would take seconds.
      const params = { [zlib.constants.BROTLI_PARAM_QUALITY]: 1 };
      const bomb =
        algorithm === 'brotli'
          ? zlib
              .brotliCompressSync(JSON.stringify(huge), { params })
              .toString('base64')
          : packNodes(huge, algorithm);
      expect(readNodes({ compressedNodes: bomb })).toEqual({
        offloaded: false,
        problem: expect.stringContaining('larger than 64 MiB'),
      });
    },
  );

  it.each([
    ['rubbish', Buffer.from('rubbish').toString('base64')],
    ['next to nothing', 'AA=='],
    ['something else', packNodes([] as never, 'gzip')],
  ])('as %s are a problem and no crash', (_what, compressedNodes) => {
    expect(readNodes({ compressedNodes })).toMatchObject({
      offloaded: false,
      problem: expect.stringContaining("can't be read"),
    });
  });

  it('into its database are out of reach, and the run says so', () => {
    const workflow = aWorkflow('waiting', {
      status: { offloadNodeStatusVersion: 'fnv:1', nodes: {} },
    });
    expect(read(workflow).nodesProblem).toContain('offloadNodeStatusVersion');
  });

  it('with entries that are no nodes lose only those', () => {
    const status = {
      nodes: {
        a: null,
        b: {
          id: 'b',
          name: 'b',
          type: 'Pod',
          phase: 'Running',
          finishedAt: null,
        },
        ...Object.fromEntries(
          [
            { children: 5 },
            { outputs: { parameters: {} } },
            { outputs: { artifacts: [null] } },
            { startedAt: '+275760-09-13T00:00:00Z' },
          ].map((fault, index) => [
            `c${index}`,
            { id: `c${index}`, name: 'c', type: 'Suspend', ...fault },
          ]),
        ),
      },
    };
    const reading = readNodes(JSON.parse(JSON.stringify(status)));
    expect(Object.keys('nodes' in reading ? reading.nodes : {})).toEqual(['b']);
  });
});

describe('a run', () => {
  it('that Argo has not looked at yet is planned from the template', () => {
    const run = readWorkflow(aWorkflow('created'), {
      kind: RUN_KINDS.environment,
      template: aPipelineSpec(),
      prefix: PREFIX,
    });
    expect(run).toMatchObject({
      phase: 'Pending',
      ended: false,
      progress: { done: 0, total: 5 },
    });
    expect(run.graph.map(({ id }) => id)).toEqual([
      'planned:scraper',
      'planned:parallel-processing.screenshot',
      'planned:parallel-processing.dom',
      'planned:suspend-gate',
      'planned:synthesis',
    ]);
  });

  it('lists no artifact outside its own prefix', () => {
    const workflow = aWorkflow('succeeded');
    expect(read(workflow).artifacts).toHaveLength(4);
    expect(read(workflow, 'runs/demo/another/')).toMatchObject({
      artifacts: [],
    });
  });

  it('shows steps of a skipped group as skipped', () => {
    const workflow = aWorkflow('waiting');
    const nodes = { ...workflow.status?.nodes };
    const group = nodes[NODE_IDS.parallel];
    if (!group) throw new Error('no group');
    delete nodes[NODE_IDS.screenshot];
    delete nodes[NODE_IDS.dom];
    nodes[NODE_IDS.parallel] = { ...group, type: 'Skipped', phase: 'Skipped' };
    const run = read({ ...workflow, status: { ...workflow.status, nodes } });
    expect(
      run.graph.find(({ displayName }) => displayName === 'dom')?.phase,
    ).toBe('Skipped');
  });
});

describe('evidence', () => {
  const files = [
    {
      nodeId: NODE_IDS.dom,
      step: 'dom',
      artifact: 'manifest',
      key: 'a',
      bytes: 1,
    },
  ];

  it('is what ran before the gate', () => {
    const run = read(aWorkflow('succeeded'));
    expect(listUpstreamNodes(run, NODE_IDS.gate)).toEqual(
      new Set([
        'competitors-1',
        NODE_IDS.scraper,
        NODE_IDS.parallel,
        NODE_IDS.screenshot,
        NODE_IDS.dom,
      ]),
    );
    const evidence = buildEvidence(run, NODE_IDS.gate, files);
    expect(Object.keys(evidence.outputs).sort()).toEqual([
      'dom',
      'scraper',
      'screenshot',
    ]);
    expect(evidence.artifacts).toHaveLength(3);
  });

  it('does not change with what runs afterwards, and does with a file', () => {
    const before = buildEvidence(
      read(aWorkflow('waiting')),
      NODE_IDS.gate,
      files,
    );
    const after = buildEvidence(
      read(aWorkflow('succeeded')),
      NODE_IDS.gate,
      files,
    );
    expect(computeEvidenceDigest(after)).toBe(computeEvidenceDigest(before));
    const other = buildEvidence(read(aWorkflow('waiting')), NODE_IDS.gate, []);
    expect(computeEvidenceDigest(other)).not.toBe(
      computeEvidenceDigest(before),
    );
  });
});

describe('the digest of a pipeline', () => {
  const digestOfRun = (workflow: object) =>
    computePipelineDigest(workflow as Workflow, RUN_KINDS.environment);

  it('stays the same from a waiting gate to the end of a real run', () => {
    expect(digestOfRun(succeeded)).toBe(digestOfRun(suspended));
  });

  it.each<[string, (workflow: Workflow) => Workflow]>([
    [
      'the command of a step',
      workflow =>
        JSON.parse(
          JSON.stringify(workflow).replaceAll('"command":[', '"command":["x",'),
        ),
    ],
    [
      'a stored template',
      workflow => ({
        ...workflow,
        status: {
          ...workflow.status,
          storedTemplates: {
            ...workflow.status?.storedTemplates,
            'namespaced/other/act': { name: 'act' },
          },
        },
      }),
    ],
    [
      'an argument',
      workflow => ({
        ...workflow,
        spec: {
          ...workflow.spec,
          arguments: { parameters: [{ name: 'topic', value: 'x' }] },
        },
      }),
    ],
    [
      'the entrypoint',
      workflow => ({
        ...workflow,
        spec: { ...workflow.spec, entrypoint: 'consume' },
      }),
    ],
  ])('changes with %s', (_what, change) => {
    const workflow = suspended as unknown as Workflow;
    expect(digestOfRun(change(workflow))).not.toBe(digestOfRun(workflow));
  });

  it('is the same for a run that is stopped or paused', () => {
    const { spec } = suspended as unknown as Workflow;
    const stopped = {
      ...suspended,
      spec: { ...spec, shutdown: 'Stop', suspend: true },
    };
    expect(digestOfRun(stopped)).toBe(digestOfRun(suspended));
  });
});
