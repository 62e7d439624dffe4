import { gunzipSync } from 'node:zlib';
import type { GateResolution } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Workflow } from '../domain/argo/types';
import {
  packNodes,
  readNodes,
  type NodeCompression,
} from '../domain/argo/nodes/nodes';
import { InMemoryClusterStore, NODE_IDS, aWorkflow } from '../../testUtils';
import { KubeGateResolver } from './KubeGateResolver';

const REF = { namespace: 'demo', name: 'competitors-1' };
const GATE = {
  namespace: 'demo',
  workflowName: 'competitors-1',
  workflowUid: 'workflow-uid-1',
  nodeId: NODE_IDS.gate,
};
const APPROVED: GateResolution = {
  phase: 'Succeeded',
  message: 'Approved by user:default/grace',
  finishedAt: '2026-11-23T12:10:00Z',
};
const REJECTED: GateResolution = {
  ...APPROVED,
  phase: 'Failed',
  message: 'Rejected',
};
const { signal } = new AbortController();

function packed(workflow: Workflow, algorithm: NodeCompression): Workflow {
  const { nodes = {}, ...status } = workflow.status ?? {};
  return {
    ...workflow,
    status: { ...status, compressedNodes: packNodes(nodes, algorithm) },
  };
}

function open(workflow = aWorkflow('waiting')) {
  const store = new InMemoryClusterStore();
  store.put(workflow);
  const resolver = new KubeGateResolver(store);
  const now = () => store.workflows.get(REF);
  const nodes = () => {
    const reading = readNodes(now()?.status);
    return 'nodes' in reading ? reading.nodes : {};
  };
  return { store, resolver, now, nodes };
}

describe.each<[string, Workflow]>([
  ['plain nodes', aWorkflow('waiting')],
  ['gzipped nodes', packed(aWorkflow('waiting'), 'gzip')],
  ['zstd nodes', packed(aWorkflow('waiting'), 'zstd')],
  ['brotli nodes', packed(aWorkflow('waiting'), 'brotli')],
])('with %s', (_what, workflow) => {
  it('lets the run go on from this gate, and from no other', async () => {
    const { resolver, nodes, now } = open(workflow);
    expect(await resolver.resolveGate(GATE, APPROVED, { signal })).toBe(
      'resolved',
    );
    expect(nodes()[NODE_IDS.gate]).toMatchObject({
      phase: 'Succeeded',
      message: APPROVED.message,
      finishedAt: APPROVED.finishedAt,
    });
    expect(now()?.spec.shutdown).toBeUndefined();
    expect(nodes()[NODE_IDS.dom]?.phase).toBe('Succeeded');
  });

  it('stops the run in the write that rejects', async () => {
    const { resolver, nodes, now, store } = open(workflow);
    await resolver.resolveGate(GATE, REJECTED, { signal });
    expect(nodes()[NODE_IDS.gate]?.phase).toBe('Failed');
    expect(now()?.spec.shutdown).toBe('Stop');
    expect(store.writes).toHaveLength(1);
  });

  it('ends a run that somebody suspended', async () => {
    const spec = { ...workflow.spec, suspend: true };
    const { resolver, now } = open({ ...workflow, spec });
    await resolver.resolveGate(GATE, REJECTED, { signal });
    expect(now()?.spec).toMatchObject({ shutdown: 'Stop' });
    expect(now()?.spec).not.toHaveProperty('suspend');
  });

  it('does nothing twice', async () => {
    const { resolver, store } = open(workflow);
    await resolver.resolveGate(GATE, APPROVED, { signal });
    expect(await resolver.resolveGate(GATE, REJECTED, { signal })).toBe(
      'already',
    );
    expect(store.writes).toHaveLength(1);
  });

  it('leaves a namesake and an unknown node alone', async () => {
    const { resolver, store } = open(workflow);
    const other = { ...GATE, workflowUid: 'another' };
    expect(await resolver.resolveGate(other, APPROVED, { signal })).toBe(
      'gone',
    );
    expect(
      await resolver.resolveGate({ ...GATE, nodeId: 'x' }, APPROVED, {
        signal,
      }),
    ).toBe('gone');
    expect(store.writes).toEqual([]);
  });
});

it.each([
  ['plain', aWorkflow('waiting')],
  ['packed', packed(aWorkflow('waiting'), 'gzip')],
])(
  'refuses to write %s nodes over somebody who was faster',
  async (_what, workflow) => {
    const { store, now } = open(workflow);
    const stale = now();
    store.put(aWorkflow('resumed'));
    const resolver = new KubeGateResolver({
      readWorkflow: async () => stale,
      patchWorkflow: (ref, patch) => store.patchWorkflow(ref, patch),
      replaceWorkflow: written => store.replaceWorkflow(written),
    });
    const late = resolver.resolveGate(GATE, APPROVED, { signal });
    await expect(late).rejects.toMatchObject({ name: 'ConflictError' });
  },
);

it('keeps packed entries that it can not read as they are', async () => {
  const strange = { id: 'strange', name: 7 };
  const { nodes = {}, ...status } = aWorkflow('waiting').status ?? {};
  const compressedNodes = packNodes({ ...nodes, strange }, 'gzip');
  const { resolver, now } = open({
    ...aWorkflow('waiting'),
    status: { ...status, compressedNodes },
  });
  await resolver.resolveGate(GATE, APPROVED, { signal });
  const bytes = Buffer.from(now()?.status?.compressedNodes ?? '', 'base64');
  const written = JSON.parse(gunzipSync(bytes).toString());
  expect(written.strange).toEqual(strange);
  expect(written[NODE_IDS.gate].phase).toBe('Succeeded');
});

it('says when nodes are out of reach', async () => {
  const { resolver } = open(
    aWorkflow('waiting', { status: { offloadNodeStatusVersion: 'x' } }),
  );
  await expect(
    resolver.resolveGate(GATE, APPROVED, { signal }),
  ).rejects.toMatchObject({
    name: 'NotImplementedError',
  });
});

it('finds nothing where the Workflow is gone', async () => {
  const resolver = new KubeGateResolver(new InMemoryClusterStore());
  expect(await resolver.resolveGate(GATE, APPROVED, { signal })).toBe('gone');
});
