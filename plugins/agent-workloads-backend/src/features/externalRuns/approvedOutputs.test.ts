import type { AgentWorkloadStatus } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoNode, Workflow } from '../../core/domain/argo/types';
import { packNodes } from '../../core/domain/argo/nodes/nodes';
import {
  aConnectedNamespace,
  READ_ONLY,
} from '../../testUtils/aConnectedNamespace';
import {
  startJob,
  stopBackends as stopJobs,
} from '../retry/__testUtils__/startJob';
import {
  LATER,
  REF,
  start,
  STARTED,
  stopBackends,
} from './__testUtils__/startExternalRun';

afterEach(() => Promise.all([stopBackends(), stopJobs()]));

type Changes = Record<string, Partial<ArgoNode>>;

const version = (value: string) => ({
  outputs: { parameters: [{ name: 'version', value }] },
});
const QUESTION = {
  outputs: { parameters: [{ name: 'version', valueFrom: { supplied: {} } }] },
};
const BUILD: Changes = { build: version('1.0') };
const RETRIED: Changes = {
  build: {
    ...version('1.0'),
    type: 'Retry',
    children: ['build(0)', 'build(1)'],
  },
  'build(0)': { ...version('0.9'), phase: 'Failed', children: [] },
  'build(1)': version('1.0'),
};

const UNTOUCHED = {};
const TERMINATED = { shutdown: 'Terminate', tampering: 'OutputsChanged' };

const readReaction = (run: {
  workflow(): Workflow;
  status(): AgentWorkloadStatus | undefined;
}) => ({
  shutdown: run.workflow().spec.shutdown,
  tampering: run
    .status()
    ?.conditions?.find(({ type }) => type === 'GateTampered')?.reason,
});

/** An outside run that waits at its gate. By default, each of these nodes is a finished step right before the gate. */
async function startAfter(steps: Changes, gate = {}) {
  const run = await start({ hasOpened: false, gate });
  const change = (changes: Changes, status = {}) => {
    const nodes = { ...run.workflow().status?.nodes };
    for (const [id, fields] of Object.entries(changes))
      nodes[id] = {
        id,
        name: `${REF.name}.${id}`,
        displayName: id,
        type: 'Pod',
        phase: 'Succeeded',
        startedAt: STARTED,
        children: ['gate-0'],
        ...nodes[id],
        ...fields,
      };
    return run.argo({ status: { nodes, ...status } });
  };
  await change(steps);
  return { ...run, change };
}

async function approveAfter(steps: Changes, answer?: string) {
  const run = await startAfter(steps, answer === undefined ? {} : QUESTION);
  const selection = { answers: { version: answer ?? '' } };
  expect(await run.decide(answer === undefined ? {} : { selection })).toBe(201);
  expect(run.node()?.phase).toBe('Succeeded');
  expect(readReaction(run)).toEqual(UNTOUCHED);
  return run;
}

describe('a value that changes after the approval', () => {
  const twice = [
    ...version('1.0').outputs.parameters,
    { name: 'version', value: '2.0' },
  ];

  it.each<[string, Changes, Changes]>([
    ['an output', BUILD, { build: version('2.0') }],
    ['a removed output', BUILD, { build: { outputs: { exitCode: '0' } } }],
    [
      'a second output of the same name',
      BUILD,
      { build: { outputs: { parameters: twice } } },
    ],
    [
      "a script's result",
      { build: { outputs: { result: 'a' } } },
      { build: { outputs: { result: 'b' } } },
    ],
    [
      "a group's output",
      { build: { ...version('1.0'), type: 'DAG' } },
      { build: version('2.0') },
    ],
    [
      "a failed step's output",
      { build: { ...version('1.0'), phase: 'Failed' } },
      { build: version('2.0') },
    ],
    ['the output of a last try', RETRIED, { 'build(1)': version('2.0') }],
    [
      'outputs that swap their steps',
      { a: version('1.0'), b: version('2.0') },
      { a: version('2.0'), b: version('1.0') },
    ],
  ])('terminates the run: %s', async (_name, before, after) => {
    const run = await approveAfter(before);
    await run.change(after);
    expect(readReaction(run)).toEqual(TERMINATED);
  });

  it('terminates the run: an answer', async () => {
    const run = await approveAfter({}, '1.0');
    await run.argo({ node: version('2.0') });
    expect(readReaction(run)).toEqual(TERMINATED);
  });

  it('terminates the run if the last try had another output than the gate showed', async () => {
    const run = await startAfter({ ...RETRIED, 'build(1)': version('2.0') });
    await run.decide();
    expect(readReaction(run)).toEqual(TERMINATED);
  });

  it('is noticed in compressed nodes', async () => {
    const run = await approveAfter(BUILD);
    const nodes = run.workflow().status?.nodes ?? {};
    const pack = (value: string) => {
      const build = { ...nodes.build, ...version(value) };
      const compressedNodes = packNodes({ ...nodes, build }, 'gzip');
      return run.argo({ status: { nodes: undefined, compressedNodes } });
    };
    await pack('1.0');
    expect(readReaction(run)).toEqual(UNTOUCHED);
    await pack('2.0');
    expect(readReaction(run)).toEqual(TERMINATED);
  });

  it('is noticed in the closest steps of a long run', async () => {
    const chain = Array.from({ length: 150 }, (_, index) => [
      `step-${index}`,
      { ...version('1.0'), children: [index ? `step-${index - 1}` : 'gate-0'] },
    ]);
    const run = await approveAfter(Object.fromEntries(chain));
    expect(run.gate()?.approvedOutputs?.digests).toHaveLength(800);
    await run.change({ 'step-99': version('2.0') });
    expect(readReaction(run)).toEqual(TERMINATED);
  });

  it('is still named as the reason after it was undone', async () => {
    const run = await approveAfter({}, '1.0');
    await run.argo({ node: version('2.0') });
    await run.argo({
      node: version('1.0'),
      status: { phase: 'Failed', finishedAt: LATER },
    });
    expect(readReaction(run)).toEqual(TERMINATED);
    expect(run.status()?.message).toBe(
      'The run was stopped because its evidence changed after the approval at the gate gate-0',
    );
  });

  it('marks a run that completed before the controller saw the change', async () => {
    const run = await approveAfter(BUILD);
    await run.change(
      { build: version('2.0') },
      { phase: 'Succeeded', finishedAt: LATER },
    );
    expect(run.status()).toMatchObject({
      state: 'Differs',
      message: expect.stringContaining('changed after the approval'),
    });
  });

  it('is only reported in a read-only connection', async () => {
    const run = await approveAfter(BUILD);
    run.store.connections.set('demo', aConnectedNamespace(READ_ONLY));
    await run.change({ build: version('2.0') });
    expect(readReaction(run)).toEqual({ tampering: 'OutputsChanged' });
  });
});

describe('an ordinary run', () => {
  const file = (fields: object) => ({
    outputs: {
      ...version('1.0').outputs,
      artifacts: [{ name: 'plan', ...fields }],
    },
  });

  it.each<[string, Changes, Changes]>([
    ['a step with a retryStrategy', RETRIED, { next: { children: [] } }],
    [
      'a memoized step',
      {
        build: {
          ...version('1.0'),
          type: 'Retry',
          memoizationStatus: { hit: true },
        },
      },
      {},
    ],
    [
      'outputs that Argo records late',
      { ...BUILD, slow: { outputs: { exitCode: '0' } } },
      { slow: version('2.0') },
    ],
    [
      'an exit code that Argo records late',
      BUILD,
      { build: { outputs: { ...version('1.0').outputs, exitCode: '0' } } },
    ],
    [
      'a daemon',
      { ...BUILD, server: { ...version('1.0'), phase: 'Running' } },
      { server: { ...version('2.0'), phase: 'Succeeded' } },
    ],
    [
      'a parallel branch',
      { ...BUILD, other: { phase: 'Running', children: [] } },
      { other: { ...version('2.0'), phase: 'Succeeded' } },
    ],
    [
      'the next round of a loop',
      BUILD,
      { again: { ...version('2.0'), displayName: 'build', children: [] } },
    ],
    ['artifact GC', { build: file({}) }, { build: file({ deleted: true }) }],
    ['edges that Argo changes', BUILD, { build: { children: [] } }],
  ])('goes on with %s', async (_name, before, after) => {
    const run = await approveAfter(before);
    expect(run.gate()?.approvedOutputs).toBeDefined();
    await run.change(after);
    expect(readReaction(run)).toEqual(UNTOUCHED);
  });

  it.each([
    ['', ''],
    ['a\ud83d', 'a\ufffd'],
  ])(
    'goes on if Kubernetes stores the answer %j as %j',
    async (given, stored) => {
      const run = await approveAfter({}, given);
      await run.argo({ node: version(stored) });
      expect(readReaction(run)).toEqual(UNTOUCHED);
    },
  );

  it('goes on while its nodes are unreadable', async () => {
    const run = await approveAfter(BUILD);
    await run.argo({ status: { nodes: undefined, compressedNodes: 'broken' } });
    expect(readReaction(run)).toEqual(UNTOUCHED);
  });

  it('goes on after argo retry has run an earlier step again', async () => {
    const run = await approveAfter(BUILD);
    await run.change(
      { build: version('2.0') },
      { startedAt: '2027-01-01T00:00:00Z' },
    );
    expect(run.status()?.attempt).toBe(2);
    expect(readReaction(run)).toEqual(UNTOUCHED);
  });

  it('goes on with the values for which the gate asked again', async () => {
    const run = await startAfter(BUILD);
    await run.vote().expect(201);
    await run.pass();
    expect(run.gate()?.approvedOutputs).toBeDefined();
    await run.change({ build: version('2.0') });
    expect(run.gate()?.approvedOutputs).toBeUndefined();

    await run.decide({ evidenceDigest: run.gate()?.revision?.decisionDigest });
    expect(run.gate()?.state).toBe('Approved');
    expect(readReaction(run)).toEqual(UNTOUCHED);
  });

  it.each([
    ['none, as from an older release or CRD', undefined],
    ['forged ones', { digests: 'AAAAAAAA', mac: '0'.repeat(64) }],
  ])(
    'goes on if the digests of its gate are %s',
    async (_name, approvedOutputs) => {
      const run = await approveAfter(BUILD);
      const workload = structuredClone(run.store.workloads.get(run.key));
      Object.assign(workload?.status?.gates?.[0] ?? {}, { approvedOutputs });
      if (workload) run.store.put(workload);
      await run.change({ build: version('2.0') });
      expect(run.gate()?.state).toBe('Approved');
      expect(readReaction(run)).toEqual(UNTOUCHED);
    },
  );
});

describe('a launched run', () => {
  async function approveJob() {
    const job = await startJob({ tasks: ['build', 'approve', 'deploy'] });
    const build = (value: string) =>
      job.argo(({ status }) => {
        Object.assign(status.nodes?.['job-1-build'] ?? {}, version(value));
      });
    await job.run({ build: 'Succeeded', approve: 'Running' });
    await build('1.0');
    expect(await job.decide('approve')).toBe(201);
    return { ...job, build };
  }

  it('is terminated if an output changes after the approval', async () => {
    const job = await approveJob();
    expect(readReaction(job)).toEqual(UNTOUCHED);
    await job.build('2.0');
    expect(readReaction(job)).toEqual(TERMINATED);
  });

  it('completes after Retry', async () => {
    const job = await approveJob();
    await job.run({ deploy: 'Failed' });
    await job.post('/retry', { attempt: 1 }).expect(200);
    await job.settle();
    await job.run({ deploy: 'Succeeded' });
    expect(job.status()).toMatchObject({ attempt: 2, state: 'Completed' });
    expect(readReaction(job)).toEqual(UNTOUCHED);
  });

  it('goes on if argo retry came before the controller saw the failure', async () => {
    const job = await approveJob();
    await job.argo(({ status }) => {
      status.startedAt = job.clock.now().toISOString();
      delete status.nodes?.['job-1-build']?.outputs;
    });
    expect(readReaction(job)).toEqual(UNTOUCHED);
  });
});
