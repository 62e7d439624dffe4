import * as fc from 'fast-check';
import { TEST_SEALER } from '../../testUtils';
import { StopRegistry } from '../../core/kube/StopRegistry';
import {
  PROPOSE,
  REFUNDS,
  REVIEW,
  startStops,
} from './__testUtils__/startStops';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

// Pulls the stop between any two calls that the controller, the API and the action runner make to the cluster.

const RUNS = Number(process.env.STOP_SEQUENCES ?? 15);
const SEED = Number(process.env.STOP_SEED ?? 54);
const TASKS = [
  PROPOSE,
  REVIEW,
  { name: 'act', after: ['review'], isSlow: true },
];

const step = fc.constantFrom(
  'reconcile',
  'reconcile',
  'reconcile',
  'actions',
  'approve',
  'launch',
);
const scenario = fc.record({
  policy: fc.constantFrom('review', 'allow', 'early'),
  steps: fc.array(step, { minLength: 10, maxLength: 24 }),
  /** The stop comes at this call. */
  moment: fc.integer({ min: 0, max: 40 }),
});
type Scenario = typeof scenario extends fc.Arbitrary<infer T> ? T : never;

async function play({ policy, steps, moment }: Scenario, seen: Set<string>) {
  const portal = await startStops(openTestDatabase());
  const { store, note, invoke, clock } = portal;
  if (policy === 'allow') portal.policy.verdict = 'allow';
  if (policy === 'early')
    portal.policy.actions = [
      { id: 'refund-100', verdict: 'review', reasons: [] },
      { id: 'refund-200', verdict: 'allow', reasons: [] },
    ];
  const launch = () => portal.launch(TASKS, REFUNDS, { mode: 'AutoApprove' });
  const runs = [launch()];
  const countStarts = () => ({
    actions: invoke.mock.calls.length,
    workflows: store.workflows.list().length,
    passedGates: store.workflows
      .list()
      .flatMap(({ status }) => Object.values(status?.nodes ?? {}))
      .filter(({ type, phase }) => type === 'Suspend' && phase === 'Succeeded')
      .length,
  });
  let atStop: ReturnType<typeof countStarts> | undefined;
  let calls = 0;
  // The stop is pulled at another replica, so it can overtake this one's reads.
  const clusterClients = [{ store, stopNote: note }];
  const other = new StopRegistry({
    clock,
    clusterClients,
    sealer: TEST_SEALER,
  });
  const pull = async () => {
    calls = Infinity;
    const at = clock.now().toISOString();
    await other.save({ id: 'stop', scope: {}, reason: 'Why', by: 'ada', at });
    atStop = countStarts();
  };
  const tick = async () => {
    calls += 1;
    if (calls === moment + 1) await pull();
  };
  note.beforeCall = tick;
  for (const name of steps) {
    await tick();
    if (name === 'reconcile') await portal.reconcileAll();
    if (name === 'actions') await portal.runActions();
    if (name === 'approve') await runs.at(-1)?.decide('review');
    if (name === 'launch' && runs.length < 3) runs.push(launch());
  }
  if (!atStop) await pull();
  await portal.wait();
  expect(countStarts()).toEqual(atStop);
  const states = runs.map(run => run.status()?.state);
  expect(
    states.filter(state => state !== 'Stopped' && state !== 'Suspended'),
  ).toEqual([]);
  expect((await portal.ports.execution.actionStore.poll()).gates).toEqual([]);

  // Only a new verdict or decision may start something after the release.
  portal.policy.verdict = 'review';
  portal.policy.actions = undefined;
  const hasApprovals = runs.some(
    run =>
      run.status()?.state === 'Suspended' &&
      run.gate('review')?.decisions?.length,
  );
  await portal.release('stop');
  await portal.wait();
  const afterRelease = hasApprovals ? [] : [countStarts()];
  afterRelease.forEach(starts => expect(starts).toEqual(atStop));
  states.forEach(state => seen.add(`${state}`));
  if (invoke.mock.calls.length === 1) seen.add('between two actions');
  await portal.api.stop();
}

it('starts nothing after a stop at any moment, and nothing because of its release', async () => {
  const seen = new Set<string>();
  const steps: Scenario['steps'] = [
    ...Array<'reconcile'>(8).fill('reconcile'),
    'actions',
    'reconcile',
  ];
  // These reach the action runner's checks, whatever the seed is.
  const examples = [13, 14, 15, 16, 17, 18].map((moment): [Scenario] => [
    { policy: 'allow', steps, moment },
  ]);
  await fc.assert(
    fc.property(scenario, given => play(given, seen)),
    { numRuns: RUNS, seed: SEED, examples },
  );
  expect([...seen]).toEqual(
    expect.arrayContaining(['Stopped', 'Suspended', 'between two actions']),
  );
}, 600_000);
