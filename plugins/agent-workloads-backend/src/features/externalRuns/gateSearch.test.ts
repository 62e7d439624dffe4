import type { DecidedGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  LATER,
  REF,
  start,
  STARTED,
  stopBackends,
} from './__testUtils__/startExternalRun';

const INPUTS = {
  parameters: [
    { name: 'env', value: 'production' },
    { name: 'db-password', value: 'swordfish42' },
  ],
};
const FOUND = [
  'env=production',
  'env: production',
  'produc',
  'rollout approve',
  'deploy env=production',
];
const NOT_FOUND = [
  'env=prod',
  'stage=production',
  'env=production staging',
  'swordfish',
  'db-password=swordfish42',
];

afterEach(stopBackends);

/** A run whose gate is in a group with values that the run itself doesn't have. */
async function startInGroup() {
  const name = `${REF.name}.rollout`;
  const run = await start({
    hasOpened: false,
    gate: { name: `${name}.approve`, boundaryID: 'group' },
  });
  const { nodes } = run.workflow().status ?? {};
  const group = {
    id: 'group',
    name,
    displayName: 'rollout',
    type: 'DAG',
    phase: 'Running',
    templateName: 'main',
    boundaryID: REF.name,
    startedAt: STARTED,
    children: ['gate-0'],
    inputs: INPUTS,
  };
  await run.argo({ status: { nodes: { ...structuredClone(nodes), group } } });
  const list = async (path: string, q: string): Promise<DecidedGate[]> =>
    (await run.call('get', `${path}&q=${encodeURIComponent(q)}`).expect(200))
      .body.items;
  const filter = async (path: string, texts: string[]) => {
    const lists = await Promise.all(texts.map(q => list(path, q)));
    return texts.filter((_, index) => lists[index]?.length);
  };
  return { ...run, list, filter };
}

it('finds a waiting gate by its name and values, but not by what the caller may not see', async () => {
  const run = await startInGroup();
  const inbox = '/workloads?waitingForMe=true';
  expect(await run.filter(inbox, [...FOUND, ...NOT_FOUND])).toEqual(FOUND);
  await run.denyValues();
  expect(await run.filter(inbox, FOUND)).toEqual(['rollout approve']);
});

it('finds a decided gate in the same way, also once only History has its run', async () => {
  const run = await startInGroup();
  const decided = '/gates/decided?withRuns=true';
  expect(await run.decide()).toBe(201);
  expect(await run.filter(decided, [...FOUND, ...NOT_FOUND])).toEqual(FOUND);
  await run.argo({ status: { phase: 'Succeeded', finishedAt: LATER } });
  for (const workload of run.store.workloads.list())
    run.store.workloads.receive(workload, true);
  expect(await run.filter(decided, [...FOUND, ...NOT_FOUND])).toEqual(FOUND);
  expect(await run.list(decided, 'env=production')).toMatchObject([
    {
      gateName: 'rollout / approve',
      parameters: [
        { name: 'env', value: 'production' },
        { name: 'db-password', value: '***' },
      ],
    },
  ]);

  await run.denyValues();
  expect(await run.filter(decided, FOUND)).toEqual(['rollout approve']);
  expect((await run.list(decided, 'rollout'))[0]?.parameters).toBeUndefined();
});
