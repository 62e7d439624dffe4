import { until } from '../../testUtils/until';
import {
  REF,
  start,
  STARTED,
  stopBackends,
} from './__testUtils__/startExternalRun';

// The backend decides at 12:10.
const FAILED = { phase: 'Failed', finishedAt: '2026-11-23T12:11:00Z' };
const RETRIED_AT = '2026-11-23T12:12:00Z';
const SUCCEEDED = { phase: 'Succeeded', finishedAt: '2026-11-23T12:13:00Z' };
const RETRIED = {
  phase: 'Running',
  startedAt: RETRIED_AT,
  finishedAt: undefined,
};
const DEPLOY = {
  name: 'deploy',
  depends: 'approve',
  inline: { container: {} },
};
const withEnv = (value: string) => [{ name: 'env', value }];

type Run = Awaited<ReturnType<typeof start>>;

/** As `argo retry` does, it keeps the gate, lifts the stop, and starts the step after the gate. */
function retry(
  run: Run,
  { env = 'staging', startsDeploy = true, status = {} },
) {
  const deploy = {
    id: 'deploy',
    name: `${REF.name}.deploy`,
    displayName: 'deploy',
    type: 'Pod',
    phase: 'Running',
    boundaryID: REF.name,
    startedAt: RETRIED_AT,
  };
  const nodes = {
    ...run.workflow().status?.nodes,
    ...(startsDeploy && { deploy }),
  };
  return run.argo({
    spec: { shutdown: undefined, arguments: { parameters: withEnv(env) } },
    status: { ...RETRIED, nodes, ...status },
  });
}

async function failAfter(
  decision: 'approve' | 'reject',
  { sawEnd = true } = {},
) {
  const run = await start({
    tasks: [DEPLOY],
    step: { continueOn: { failed: true } },
    parameters: withEnv('staging'),
  });
  await run.decide({ decision, comment: 'For staging' });
  if (sawEnd) await run.argo({ status: FAILED });
  return run;
}

async function listDecided(run: Run) {
  const { body } = await run.call('get', '/gates/decided');
  return body.items.map((item: { outcome: string }) => item.outcome).sort();
}

afterEach(stopBackends);

it('keeps an approval for a retry with the same values', async () => {
  const run = await failAfter('approve');
  await retry(run, {});
  await run.argo({ status: SUCCEEDED });
  expect(run.status()).toMatchObject({
    attempt: 2,
    state: 'Completed',
    gates: [{ state: 'Approved', reason: expect.stringContaining('grace') }],
  });
  expect(await listDecided(run)).toEqual(['Approved']);
});

it.each([true, false])(
  'reports a retry with other values (saw the run end: %s)',
  async sawEnd => {
    const run = await failAfter('approve', { sawEnd });
    await retry(run, { env: 'production' });
    await run.argo({ status: SUCCEEDED });
    expect(run.status()).toMatchObject({
      attempt: 2,
      state: 'Differs',
      message:
        'The run completed. The gate gate-0 was bypassed. The run was retried in Argo with other values of env than were approved',
      gates: [{ state: 'Bypassed' }],
    });
    expect(await listDecided(run)).toEqual(['Approved', 'Bypassed']);
  },
);

it('reports a step that starts despite a rejection, and leaves the Workflow alone', async () => {
  const run = await failAfter('reject');
  await retry(run, { startsDeploy: false });
  expect(run.gate()?.state).toBe('Rejected');
  await retry(run, {});
  expect(run.workflow().spec.shutdown).toBeUndefined();
  await run.argo({ status: SUCCEEDED });
  expect(run.status()).toMatchObject({ attempt: 2, state: 'Differs' });
  expect(run.gate()?.reason).toBe(
    'The run was retried in Argo, which started deploy although the gate was rejected',
  );
  expect(await listDecided(run)).toEqual(['Bypassed', 'Rejected']);
});

it('keeps a run rejected if its retry succeeds without the held steps', async () => {
  const run = await failAfter('reject');
  await retry(run, { startsDeploy: false });
  await run.argo({ status: SUCCEEDED });
  expect(run.status()).toMatchObject({ attempt: 2, state: 'Rejected' });
});

it.each([
  ['while it runs', {}],
  ['after it has ended', SUCCEEDED],
])(
  'finds the decision in the archive, and records the retry once, %s',
  async (_when, status) => {
    const run = await failAfter('reject');
    const ended = structuredClone(run.workflow());
    run.store.remove('AgentWorkload', run.key);
    run.store.put(ended);
    await retry(run, { status });
    await until(() => run.store.workloads.list().length > 0);
    await run.settle();
    await run.argo({ status: SUCCEEDED });
    expect(run.status()).toMatchObject({
      state: 'Differs',
      gates: [{ state: 'Bypassed' }],
    });

    run.store.remove('AgentWorkload', run.key);
    await run.argo({});
    expect(run.store.workloads.list()).toEqual([]);
    expect(await listDecided(run)).toEqual(['Bypassed', 'Rejected']);
  },
);

it('counts argo resume as one bypass, also after a retry', async () => {
  const run = await start({ tasks: [DEPLOY], parameters: withEnv('staging') });
  await run.argo({ node: { phase: 'Succeeded', finishedAt: STARTED } });
  await run.argo({ status: FAILED });
  await retry(run, {});
  expect(run.gate()).toMatchObject({ attempt: 2, state: 'Bypassed' });
  expect(await listDecided(run)).toEqual(['Bypassed']);
  const { body } = await run.call('get', '/gates/report');
  expect(body.all).toMatchObject({ gates: 1, approved: 0, bypassed: 1 });
});

it("refuses the approval of whoever retried, also after Argo's next action", async () => {
  const run = await failAfter('reject');
  const setActor = (name: string, action: string) => {
    const next = structuredClone(run.workflow());
    next.metadata.labels = {
      'workflows.argoproj.io/actor-preferred-username': name,
      'workflows.argoproj.io/action': action,
    };
    run.store.put(next);
  };
  setActor('grace', 'Retry');
  await run.argo({
    spec: { shutdown: undefined },
    status: RETRIED,
    node: RETRIED,
  });
  setActor('somebody', 'Suspend');
  await run.settle();
  expect(run.gate()).toMatchObject({ attempt: 2, state: 'Waiting' });
  expect(await run.decide()).toBe(403);
});
