import { aTemplate, TEST_SEALS } from '../../../testUtils';
import {
  RUN,
  runAgain,
  waitingCluster,
} from '../../../testUtils/reconcilerHarness';
import type { Workflow } from '../../domain/argo/types';
import type { AttemptRecord } from './records';

it.each<[string, Partial<AttemptRecord>, boolean]>([
  ['the archive', { trace: undefined }, false],
  [
    'the Workflow, for an old row',
    { parameters: undefined, trace: undefined },
    true,
  ],
  ['the gate’s values in an old row', { parameters: undefined }, false],
])(
  'starts the next attempt with the defaults from %s',
  async (_, lost, hasWorkflow) => {
    const cluster = await waitingCluster();
    const { store, history } = cluster;
    const [waiting] = await history.listAttempts(TEST_SEALS.scope);
    cluster.argo('failed');
    await cluster.settle();
    for (const record of await history.listAttempts(TEST_SEALS.scope))
      await history.upsert({ ...record, trace: waiting?.trace, ...lost });
    const run = store.workflows.get(RUN);
    if (run && !hasWorkflow) store.put<Workflow>({ ...run, status: undefined });
    store.put(JSON.parse(JSON.stringify(aTemplate()).replace('"60"', '"5"')));
    await runAgain(cluster);
    await cluster.settle();
    const second = store.workflows.get({ ...RUN, name: 'competitors-2' });
    expect(second?.spec.arguments?.parameters).toContainEqual({
      name: 'max_pages',
      value: '60',
    });
    expect(second && TEST_SEALS.readStart(second, 2)?.terms.requester).toBe(
      'user:default/grace',
    );
  },
);
