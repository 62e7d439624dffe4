import { Readable } from 'node:stream';
import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { aGate, NODE_IDS, type RunStage, TEST_PLACE } from '../../../testUtils';
import {
  aCluster,
  launched,
  workloadOf,
} from '../../../testUtils/reconcilerHarness';
import type { Workflow } from '../argo/types';
import { listNothingFoundSummaries } from './nothingFound';
import { computeStanding } from './standing';
import type { ObservedGate } from '../gate/gateStates';

const SUMMARY = 'No complaint is open';
const NOTHING = { summary: SUMMARY, actions: [] };
const ACTION = { id: 'T-1', title: 'Refund 20 EUR' };
const QUESTION = { id: 'all', text: 'Close them all?', type: 'boolean' };

/** A run at its gate, whose agent wrote this text to `proposal.json`. */
async function proposing(text: string, verdict: PolicyVerdict['verdict']) {
  const cluster = aCluster();
  cluster.answers.verdict = { verdict, reasons: [] };
  const stored = { reads: 0 };
  cluster.artifacts.store = {
    list: async () => [],
    async read({ key }) {
      stored.reads += 1;
      const body = key.endsWith('proposal.json') ? text : '{}';
      const length = Buffer.byteLength(body);
      return {
        body: Readable.from([body]),
        contentLength: length,
        totalLength: length,
      };
    },
  };
  cluster.store.put(launched());
  await cluster.settle();
  const goTo = async (stage: RunStage) => {
    const run = cluster.argo(stage);
    const nodes = { ...run.status?.nodes };
    const dom = nodes[NODE_IDS.dom];
    if (!dom) throw new Error('there is no step dom');
    const key = `runs/demo/workload-uid-1/competitors/${run.metadata.uid}/dom/proposal.json`;
    const artifacts = [{ name: 'proposal', s3: { key } }];
    nodes[dom.id] = { ...dom, outputs: { artifacts } };
    cluster.store.put<Workflow>({ ...run, status: { ...run.status, nodes } });
    await cluster.settle();
  };
  await goTo('waiting');
  return { ...cluster, stored, end: () => goTo('succeeded') };
}

it('is what a run comes to whose agent proposed nothing, and nobody is asked', async () => {
  const cluster = await proposing(JSON.stringify(NOTHING), 'allow');
  const { reads } = cluster.stored;
  await cluster.end();
  expect(cluster.stored.reads).toBe(reads);
  expect(cluster.gate()).toMatchObject({ state: 'Approved' });
  const status = cluster.status() ?? {};
  expect(status).toMatchObject({
    phase: 'Completed',
    state: 'NothingFound',
    message: SUMMARY,
  });
  expect(cluster.condition('Succeeded')).toMatchObject({
    status: 'True',
    reason: 'NothingFound',
    message: SUMMARY,
  });
  const archived = await cluster.history.get({ ...TEST_PLACE, attempt: 1 });
  const word = { state: 'Completed', standing: 'NothingFound' };
  expect(computeStanding(status)).toMatchObject(word);
  expect(computeStanding(archived?.status ?? {})).toMatchObject(word);
});

it('is no matter of the policy: people may have to decide on nothing', async () => {
  const cluster = await proposing(JSON.stringify(NOTHING), 'review');
  await cluster.decide();
  await cluster.settle();
  await cluster.end();
  expect(cluster.status()).toMatchObject({ state: 'NothingFound' });
});

it('has no reason if the agent gives none', async () => {
  const cluster = await proposing('{"actions":[]}', 'allow');
  await cluster.end();
  expect(cluster.status()).toMatchObject({
    state: 'NothingFound',
    message: 'Nothing found',
  });
});

it.each([
  ['an action', JSON.stringify({ ...NOTHING, actions: [ACTION] })],
  ['a question', JSON.stringify({ ...NOTHING, questions: [QUESTION] })],
])('is not said of a proposal with %s', async (_, text) => {
  const cluster = await proposing(text, 'allow');
  await cluster.end();
  expect(cluster.status()).toMatchObject({
    state: 'Completed',
    message: 'The run completed',
  });
});

it('is not said of a proposal that nobody can read', async () => {
  const cluster = await proposing('{"actions":[]', 'allow');
  expect(cluster.gate()).toBeUndefined();
  // Somebody ends the gate in Argo.
  await cluster.end();
  expect(cluster.status()).toMatchObject({ state: 'Completed' });
});

it('is not believed to people who write it into the status', async () => {
  const proposal = { ...NOTHING, actions: [ACTION] };
  const cluster = await proposing(JSON.stringify(proposal), 'allow');
  const { status } = workloadOf(cluster);
  const gates = status?.gates?.map(gate => ({
    ...gate,
    nothingFound: { summary: SUMMARY, mac: '0'.repeat(64) },
  }));
  await cluster.store.replaceStatus(workloadOf(cluster), { ...status, gates });
  await cluster.end();
  expect(cluster.status()).toMatchObject({ state: 'Completed' });
});

describe('a run with several gates', () => {
  const at = (summary?: string) =>
    ({
      state: 'ended',
      record: aGate(
        summary === undefined ? {} : { nothingFound: { summary, mac: '' } },
      ),
    }) as ObservedGate;
  const other = 'No refund is due';

  it('found nothing only if no gate had anything to decide', () => {
    expect(
      listNothingFoundSummaries([at(SUMMARY), at(other), at(other)]),
    ).toEqual([SUMMARY, other]);
    expect(listNothingFoundSummaries([at(SUMMARY), at('')])).toEqual([SUMMARY]);
    expect(listNothingFoundSummaries([at(SUMMARY), at()])).toBeUndefined();
  });

  it('needs a gate: without one, nobody knows what the agents proposed', () => {
    expect(listNothingFoundSummaries([])).toBeUndefined();
  });
});
