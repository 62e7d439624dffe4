import type {
  AgentWorkloadStatus,
  GateDecision,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { ConflictError } from '@backstage/errors';
import type { Workflow } from '../domain/argo/types';
import { aPipelineSpec, aWorkload } from '../../testUtils';
import {
  KEY,
  RUN,
  aCluster,
  launched,
  waitingCluster,
} from '../../testUtils/reconcilerHarness';

type Cluster = Awaited<ReturnType<typeof waitingCluster>>;

/** Simulates a person with edit rights who changes the workload's spec. */
function editSpec(
  { store }: Cluster,
  change: Partial<ReturnType<typeof aWorkload>['spec']>,
) {
  const workload = store.workloads.get(KEY);
  if (!workload) throw new Error('there is no workload');
  store.put({ ...workload, spec: { ...workload.spec, ...change } });
}

/** Simulates a person with rights on `agentworkloads/status`. */
function editStatus(
  { store }: Cluster,
  change: (status: AgentWorkloadStatus) => AgentWorkloadStatus,
) {
  const workload = store.workloads.get(KEY);
  if (!workload) throw new Error('there is no workload');
  store.put({ ...workload, status: change(workload.status ?? {}) });
}

/** Replaces the command of the step after the gate, in the spec that Argo runs. */
function replaceSteps({ store }: Cluster) {
  const workflow = store.workflows.get(RUN);
  if (!workflow) throw new Error('there is no Workflow');
  const { templates = [], ...spec } = aPipelineSpec();
  store.put<Workflow>({
    ...workflow,
    status: {
      ...workflow.status,
      storedWorkflowTemplateSpec: {
        ...spec,
        templates: templates.map(template =>
          template.name === 'synthesis'
            ? { ...template, container: { command: ['delete-the-shop'] } }
            : template,
        ),
      },
    },
  });
}

describe('the run that is approved is the run that started', () => {
  it('shows the policy the spec that the run started with, and accepts no approval of another', async () => {
    const seen: PolicyInput[] = [];
    const cluster = aCluster({
      policy: {
        engine: 'test',
        async evaluate(input) {
          seen.push(input);
          return { verdict: 'review', reasons: [] };
        },
      },
    });
    cluster.store.put(launched());
    await cluster.settle();
    expect(cluster.store.workflows.get(RUN)).toBeDefined();
    editSpec(cluster, { objective: 'Something harmless' });
    cluster.argo('waiting');
    await cluster.settle();
    await cluster.decide();
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Running');
    expect(cluster.gate()).toMatchObject({ evidenceChanged: true });
    expect(cluster.status()?.message).toMatch(/the workload’s spec changed/);

    editSpec(cluster, { objective: aWorkload().spec.objective });
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Approved');
    expect(seen.map(input => input.workload.objective)).not.toContain(
      'Something harmless',
    );
  });

  it('accepts no approval of another spec, even if nobody can read what the run started with', async () => {
    const cluster = aCluster();
    cluster.store.put(launched());
    await cluster.settle();
    editSpec(cluster, { objective: 'Something harmless' });
    const run = cluster.argo('waiting');
    await cluster.settle();
    const metadata = { ...run.metadata, annotations: {} };
    cluster.store.put<Workflow>({ ...run, metadata });
    await cluster.decide();
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Running');
  });

  it('accepts no approval when the steps after the gate were replaced', async () => {
    const cluster = await waitingCluster();
    replaceSteps(cluster);
    await cluster.decide();
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Running');
    expect(cluster.status()?.message).toMatch(/steps that the run executes/);
    await cluster.decide({ by: 'user:default/linus', decision: 'reject' });
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Rejected');
  });

  it('resolves nothing on a Workflow that was written after it was judged', async () => {
    const cluster = await waitingCluster();
    await cluster.decide();
    await cluster.pass();
    const release = cluster.store.workflows.hold();
    replaceSteps(cluster);
    await expect(cluster.pass()).rejects.toThrow(ConflictError);
    release();
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Running');
  });

  it('terminates a run whose steps were replaced after the approval', async () => {
    const cluster = await waitingCluster();
    await cluster.decide();
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Approved');
    replaceSteps(cluster);
    await cluster.settle();
    expect(cluster.store.workflows.get(RUN)?.spec.shutdown).toBe('Terminate');
    expect(cluster.condition('GateTampered')?.message).toMatch(
      /changed the steps of the run after the approval at gate suspend-gate/,
    );
  });
});

describe('nobody approves their own run', () => {
  it('does not take the launcher for the person who started a further attempt', async () => {
    const cluster = aCluster();
    cluster.store.put(launched({ spec: { attempt: 2 } }));
    await cluster.settle();
    const text = JSON.stringify(
      cluster.store.workflows.get({ ...RUN, name: 'competitors-2' }),
    );
    expect(text).toContain('allowSelfApproval');
    expect(text).not.toContain('requester');
  });
});

describe('every recorded decision counts', () => {
  it('records the outcome before the run continues', async () => {
    const cluster = await waitingCluster();
    await cluster.decide();
    await cluster.pass();
    expect(cluster.node()?.phase).toBe('Running');
    expect(cluster.gate()).toMatchObject({
      state: 'Waiting',
      resolution: { state: 'Approved', by: ['user:default/grace'] },
    });
  });

  it('rejects when a rejection is stored before the outcome of an approval', async () => {
    const cluster = await waitingCluster();
    await cluster.decide();
    const release = cluster.store.workloads.hold();
    await cluster.decide({ by: 'user:default/linus', decision: 'reject' });
    await expect(cluster.pass()).rejects.toThrow(ConflictError);
    release();
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Rejected');
  });

  it('completes the recorded outcome after a restart, whatever the policy says by then', async () => {
    const cluster = await waitingCluster();
    cluster.answers.verdict = { verdict: 'allow', reasons: [] };
    await cluster.clock.advance(60_000);
    await cluster.pass();
    expect(cluster.gate()?.resolution?.by).toEqual(['policy']);
    cluster.answers.verdict = new Error('the policy is away');
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Approved');
  });

  it('takes an approval back when the evidence changes before the run continues', async () => {
    const cluster = await waitingCluster();
    await cluster.decide();
    await cluster.pass();
    replaceSteps(cluster);
    await cluster.settle();
    expect(cluster.node()?.phase).toBe('Running');
    expect(cluster.gate()).toMatchObject({
      state: 'Waiting',
      evidenceChanged: true,
    });
    expect(cluster.gate()?.resolution).toBeUndefined();
    const open = cluster.gate();
    await cluster.decide({ id: 'second-thoughts', decision: 'reject' });
    await cluster.settle();
    expect(open?.decisions).toHaveLength(1);
    expect(cluster.gate()?.state).toBe('Rejected');
  });
});

describe('a withdrawn approval', () => {
  const at = (second: number) => `2026-11-23T12:10:0${second}.000Z`;
  const editDecisions = (
    cluster: Cluster,
    change: (all: GateDecision[]) => GateDecision[],
  ) =>
    editStatus(cluster, status => ({
      ...status,
      gates: status.gates?.map(gate => ({
        ...gate,
        decisions: change(gate.decisions ?? []),
      })),
    }));

  it.each<[string, (all: GateDecision[]) => GateDecision[]]>([
    ['changes the order of the decisions', all => all.toReversed()],
    ['removes it, so that it is restored', all => all.slice(1)],
  ])('does not count again if somebody %s', async (_what, change) => {
    const approval = {
      approvers: ['group:default/risk'],
      requiredApprovals: 2,
    };
    const cluster = await waitingCluster(launched({ spec: { approval } }));
    await cluster.decide({ at: at(0) });
    await cluster.decide({ id: 'back', decision: 'withdraw', at: at(1) });
    await cluster.settle();
    editDecisions(cluster, change);
    await cluster.settle();
    await cluster.decide({ by: 'user:default/linus', at: at(2) });
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Waiting');
  });

  it('does not count again with an old outcome of the gate', async () => {
    const cluster = await waitingCluster();
    const workflow = cluster.store.workflows.get(RUN);
    await cluster.decide({ at: at(0) });
    await cluster.pass();
    const resolution = cluster.gate()?.resolution;
    expect(resolution?.state).toBe('Approved');
    replaceSteps(cluster);
    await cluster.settle();
    await cluster.decide({ id: 'back', decision: 'withdraw', at: at(5) });
    await cluster.settle();
    if (workflow) cluster.store.put(workflow);
    editStatus(cluster, status => ({
      ...status,
      gates: status.gates?.map(gate => ({ ...gate, resolution })),
    }));
    await cluster.settle();
    expect(cluster.gate()).toMatchObject({ state: 'Waiting' });
    expect(cluster.gate()).not.toHaveProperty('evidenceChanged');
  });
});

describe('a record that somebody else wrote', () => {
  it('does not make a waiting gate look approved', async () => {
    const cluster = await waitingCluster();
    editStatus(cluster, status => ({
      ...status,
      gates: status.gates?.map(gate => ({
        ...gate,
        state: 'Approved',
        reason: 'Approved by user:default/adam',
      })),
    }));
    await cluster.settle();
    expect(cluster.gate()).toMatchObject({ state: 'Waiting' });
    expect(cluster.gate()?.reason).toBeUndefined();
  });

  it('does not change how a gate ended, not even after the run', async () => {
    const cluster = await waitingCluster();
    await cluster.decide({ decision: 'reject', comment: 'too risky' });
    await cluster.settle();
    cluster.argo('failed');
    await cluster.settle();
    const before = cluster.gate();
    editStatus(cluster, status => ({
      ...status,
      gates: status.gates?.map(gate => ({
        ...gate,
        state: 'Approved',
        reason: 'Approved by user:default/adam',
      })),
    }));
    await cluster.settle();
    expect(cluster.gate()).toEqual(before);
  });

  it('is corrected without removing a decision, which the API server would refuse', async () => {
    const cluster = await waitingCluster();
    await cluster.decide({ decision: 'reject', comment: 'too risky' });
    await cluster.settle();
    cluster.argo('failed');
    await cluster.settle();
    const forged = {
      id: 'forged',
      by: 'user:default/adam',
      decision: 'approve' as const,
      at: '2026-11-23T12:12:00Z',
      mac: 'forged',
    };
    editStatus(cluster, status => ({
      ...status,
      gates: status.gates?.map(gate => ({
        ...gate,
        state: 'Approved',
        decisions: [...(gate.decisions ?? []), forged],
      })),
    }));
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Rejected');
    expect(cluster.gate()?.decisions).toContainEqual(forged);
  });

  it.each<[string, (status: AgentWorkloadStatus) => AgentWorkloadStatus]>([
    ['the gate', status => ({ ...status, gates: [] })],
    [
      'its decisions',
      status => ({
        ...status,
        gates: status.gates?.map(gate => ({ ...gate, decisions: [] })),
      }),
    ],
  ])('erases no vote by removing %s', async (_what, change) => {
    const terms = { approvers: ['group:default/risk'], requiredApprovals: 2 };
    const cluster = await waitingCluster(
      launched({ spec: { approval: terms } }),
    );
    await cluster.decide();
    await cluster.settle();
    editStatus(cluster, change);
    await cluster.settle();
    expect(cluster.condition('GateTampered')?.message).toMatch(
      /decisions by user:default\/grace .* were removed/,
    );
    await cluster.decide({ by: 'user:default/linus' });
    await cluster.settle();
    expect(cluster.gate()?.state).toBe('Approved');
  });
});

it('asks the policy again, since its answer may depend on the time', async () => {
  const cluster = await waitingCluster();
  const { asked } = cluster.answers;
  const { requeueAt } = await cluster.pass();
  expect(requeueAt?.getTime()).toBeLessThanOrEqual(
    cluster.clock.now().getTime() + 5 * 60_000,
  );
  expect(cluster.answers.asked).toBeGreaterThan(asked);
});
