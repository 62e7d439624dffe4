import type { GateResolution } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { NotFoundError, ServiceUnavailableError } from '@backstage/errors';
import type { ArgoNode, Workflow } from '../../domain/argo/types';
import { NODE_IDS, aWorkflow } from '../../../testUtils';
import type { NodeValues } from './ArgoServer';
import { ArgoServerGateResolver } from './ArgoServerGateResolver';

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

/** Works like Argo's server; e2e/cluster/tests/engine.test.ts checks that. `before` and `after` inject errors. */
function aServer() {
  const state: { workflow?: Workflow } = { workflow: aWorkflow('waiting') };
  const calls: Array<[string, NodeValues?]> = [];
  const faults: { before?: () => void; after?: () => void } = {};
  const current = () => {
    if (!state.workflow) throw new NotFoundError('workflow not found');
    return state.workflow;
  };
  const fault = (when: 'before' | 'after') => {
    const happens = faults[when];
    delete faults[when];
    happens?.();
  };
  const server = {
    async read(_ref: object, uid: string) {
      const { workflow: found } = state;
      return found?.metadata.uid === uid ? structuredClone(found) : undefined;
    },
    async set(_ref: object, values: NodeValues) {
      calls.push(['set', values]);
      fault('before');
      const node = current().status?.nodes?.[values.nodeId];
      if (node?.phase !== 'Running')
        throw new ServiceUnavailableError('no suspend nodes matching');
      Object.assign(node, { phase: values.phase, message: values.message });
      fault('after');
      return structuredClone(current());
    },
    async stop() {
      calls.push(['stop']);
      fault('before');
      current().spec.shutdown = 'Stop';
    },
  };
  const gate = () => current().status?.nodes?.[GATE.nodeId] as ArgoNode;
  return {
    state,
    calls,
    faults,
    gate,
    resolver: new ArgoServerGateResolver(server),
  };
}

it('sets the node once', async () => {
  const { resolver, calls } = aServer();
  expect(await resolver.resolveGate(GATE, APPROVED, { signal })).toBe(
    'resolved',
  );
  expect(calls).toEqual([
    [
      'set',
      {
        nodeId: GATE.nodeId,
        phase: 'Succeeded',
        message: APPROVED.message,
      },
    ],
  ]);
});

it('says gone of a run that vanishes under the write', async () => {
  const { resolver, faults, state } = aServer();
  faults.before = () => {
    state.workflow = undefined;
  };
  expect(await resolver.resolveGate(GATE, APPROVED, { signal })).toBe('gone');
});

it('says already of a gate that somebody else ends under the write', async () => {
  const { resolver, faults, gate } = aServer();
  faults.before = () => Object.assign(gate(), { phase: 'Succeeded' });
  expect(await resolver.resolveGate(GATE, APPROVED, { signal })).toBe(
    'already',
  );
});

it('says resolved of its own write when only the answer was lost', async () => {
  const { resolver, faults } = aServer();
  faults.after = () => {
    throw new ServiceUnavailableError('The Argo server did not answer');
  };
  expect(await resolver.resolveGate(GATE, APPROVED, { signal })).toBe(
    'resolved',
  );
});

it('reports a server that fails while the gate still waits', async () => {
  const { resolver, faults } = aServer();
  faults.before = () => {
    throw new ServiceUnavailableError('The Argo server did not answer');
  };
  await expect(
    resolver.resolveGate(GATE, APPROVED, { signal }),
  ).rejects.toMatchObject({ name: 'ServiceUnavailableError' });
});

it('says so when a namesake took the place of the run under the write', async () => {
  const { resolver, faults, state } = aServer();
  faults.before = () => {
    if (state.workflow) state.workflow.metadata.uid = 'another';
  };
  await expect(
    resolver.resolveGate(GATE, APPROVED, { signal }),
  ).rejects.toMatchObject({
    name: 'ConflictError',
    message: expect.stringContaining('Somebody replaced Workflow'),
  });
});

it('stops a rejected run, also when a crash came between the two calls', async () => {
  const { resolver, calls, faults } = aServer();
  faults.after = () => {
    faults.before = () => {
      throw new ServiceUnavailableError('The Argo server did not answer');
    };
  };
  await expect(
    resolver.resolveGate(GATE, REJECTED, { signal }),
  ).rejects.toMatchObject({ name: 'ServiceUnavailableError' });
  expect(await resolver.resolveGate(GATE, REJECTED, { signal })).toBe(
    'already',
  );
  expect(calls.map(([name]) => name)).toEqual(['set', 'stop', 'stop']);
});

it('does not stop a run that ended by its rejection', async () => {
  const { resolver, calls, faults, state } = aServer();
  faults.after = () => {
    if (state.workflow?.status) state.workflow.status.phase = 'Failed';
  };
  await resolver.resolveGate(GATE, REJECTED, { signal });
  expect(calls.map(([name]) => name)).toEqual(['set']);
});
