import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  GateEvaluationStore,
  type GateEvaluation,
} from './GateEvaluationStore';
import { createMigratedDatabases } from '../storage/__testUtils__/createMigratedDatabases';

const PLACE = { namespace: 'demo', pipeline: 'refunds' };
const DAY = 86_400_000;
const START = Date.parse('2026-11-01T12:00:00Z');

const aCase = (number: number): GateEvaluation => ({
  workflowUid: `uid-${number}`,
  nodeId: 'gate',
  openedAt: '2026-11-01T12:00:00Z',
  by: ['user:default/grace'],
  rule: 'amount',
  at: new Date(START + number * DAY).toISOString(),
  outcome: 'Approved',
  byPolicy: false,
  pipelineDigest: `sha256:${number}`,
  input: {
    workload: { name: 'refund' },
    gate: { terms: {} },
  } as unknown as PolicyInput,
  platform: { verdict: 'allow', reasons: [] },
});

const databases = createMigratedDatabases();
describe.each(databases.eachSupportedId())('GateCases on %p', id => {
  async function open() {
    const knex = await databases.init(id);
    const gateEvaluations = new GateEvaluationStore(knex);
    const newest = async (limit: number, place = PLACE) => {
      const found: string[] = [];
      for await (const page of gateEvaluations.listRecent(
        'cluster',
        place,
        limit,
      ))
        found.push(...page.map(({ workflowUid }) => workflowUid));
      return found;
    };
    return { gateEvaluations, newest };
  }

  it('returns the newest cases of a pipeline, page by page', async () => {
    const { gateEvaluations, newest } = await open();
    for (let number = 0; number < 250; number += 1)
      await gateEvaluations.add('cluster', PLACE, aCase(number));
    const all = Array.from({ length: 250 }, (_, place) => `uid-${249 - place}`);
    expect(await newest(1000)).toEqual(all);
    expect(await newest(230)).toEqual(all.slice(0, 230));
    expect(await newest(10, { ...PLACE, pipeline: 'other' })).toEqual([]);
  });

  it('keeps the decision before a retry, and counts no answer as an approval', async () => {
    const { gateEvaluations, newest } = await open();
    for (const attempt of [1, 2, 2]) {
      const input = {
        workload: { name: 'refund' },
        gate: { attempt, terms: { mode: 'Manual' } },
      } as PolicyInput;
      const gate = { ...aCase(1), input, answers: { go: 'no' } };
      await gateEvaluations.recordOpened('cluster', PLACE, gate);
      expect((await gateEvaluations.getRecorded(gate))?.input).toEqual(input);
      await gateEvaluations.add('cluster', PLACE, gate);
    }
    expect(await newest(10)).toEqual(['uid-1', 'uid-1']);
    expect(
      await gateEvaluations.hasApproved('cluster', PLACE, 'sha256:1'),
    ).toBe(false);
  });

  it('keeps each try of a gate once, in whichever order two replicas write them', async () => {
    const { gateEvaluations } = await open();
    const add = (attempt: number) =>
      gateEvaluations.add('cluster', PLACE, {
        ...aCase(attempt),
        workflowUid: 'retried',
        input: {
          workload: { name: 'refund' },
          gate: { attempt, terms: { mode: 'Manual' } },
        } as PolicyInput,
      });
    await add(1);
    await Promise.all([add(2), add(1)]);
    await add(1);
    const attempts: number[] = [];
    for await (const page of gateEvaluations.listRecent('cluster', PLACE, 10))
      attempts.push(...page.map(({ input }) => input.gate.attempt));
    expect(attempts).toEqual([2, 1]);
  });

  it('knows which steps people have approved', async () => {
    const { gateEvaluations } = await open();
    const approved = (number: number, place = PLACE) =>
      gateEvaluations.hasApproved('cluster', place, `sha256:${number}`);
    await gateEvaluations.add('cluster', PLACE, aCase(1));
    await gateEvaluations.add('cluster', PLACE, {
      ...aCase(2),
      byPolicy: true,
    });
    await gateEvaluations.add('cluster', PLACE, {
      ...aCase(3),
      outcome: 'Rejected',
    });
    expect(await Promise.all([approved(1), approved(2), approved(3)])).toEqual([
      true,
      false,
      false,
    ]);
    expect(await approved(1, { ...PLACE, pipeline: 'other' })).toBe(false);
  });

  it('knows that a pipeline had a gate before the gate ends', async () => {
    const { gateEvaluations, newest } = await open();
    const one = aCase(1);
    await gateEvaluations.recordOpened('cluster', PLACE, one);
    const last = () =>
      gateEvaluations.getLastOpenedTimes('cluster', 'demo', ['refunds', 'x']);
    expect([...(await last())]).toEqual([['refunds', one.openedAt]]);
    expect(await newest(10)).toEqual([]);
    await gateEvaluations.add('cluster', PLACE, one);
    await gateEvaluations.recordOpened('cluster', PLACE, one);
    expect(await newest(10)).toEqual(['uid-1']);
  });

  it('keeps each gate once, and forgets old ones', async () => {
    const { gateEvaluations, newest } = await open();
    await gateEvaluations.add('cluster', PLACE, aCase(1));
    await gateEvaluations.add('cluster', PLACE, aCase(1));
    await gateEvaluations.add('cluster', PLACE, aCase(5));
    await gateEvaluations.prune(new Date(START + 3 * DAY));
    expect(await newest(10)).toEqual(['uid-5']);
  });
});
