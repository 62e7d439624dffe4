import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { describe, expect, it } from 'vitest';
import type { People } from '../../Person';
import { isEnded } from '../launch';
import { readLog } from '../readLog';
import { findOutsideRun, HALF_APPROVED, LAUNCHED, OUTSIDE } from './story';

const ADAM = 'user:default/adam';
const PETRA = 'user:default/petra';

export function describeConnectedRuns(getPeople: () => People): void {
  async function expectApplied(run: WorkloadRef, by: string[]): Promise<void> {
    const { adam } = getPeople();
    const { state, message, gateHistory } = await adam.until(run, isEnded);
    expect(state, message).toBe('Completed');
    expect(gateHistory).toMatchObject([{ state: 'Approved', outcome: { by } }]);
    expect(await readLog(adam, run, 'apply')).toContain(
      'replica "orders-production-reports" was destroyed',
    );
  }

  describe.concurrent('a run in a connected namespace', () => {
    it('that Rita launched applies its plan after one approval', async () => {
      await getPeople().adam.decide(LAUNCHED, { decision: 'approve' });

      await expectApplied(LAUNCHED, [ADAM]);
    });

    it('keeps its first approval, so the second one applies its plan', async () => {
      const { petra } = getPeople();
      const run = await findOutsideRun(petra, HALF_APPROVED);

      await petra.decide(run, { decision: 'approve' });

      await expectApplied(run, [ADAM, PETRA]);
    });

    it('that started outside still shows its plan, and applies nothing after a rejection', async () => {
      const { adam } = getPeople();
      const run = await findOutsideRun(adam, OUTSIDE);
      const { gates } = await adam.client.getWorkload(run);
      const gate = { attempt: 1, nodeId: gates[0]?.nodeId ?? '' };
      const { context } = await adam.client.getGate(run, gate);
      expect(context?.files).toMatchObject([
        { text: expect.stringContaining('"orders-staging" will be updated') },
      ]);

      await adam.decide(run, { decision: 'reject', comment: 'Not today' });

      expect(await adam.until(run, isEnded)).toMatchObject({
        phase: 'Failed',
        gateHistory: [{ state: 'Rejected', outcome: { by: [ADAM] } }],
      });
      const { nodes } = await adam.client.getAttempt(run, 1);
      const started = nodes.filter(one => one.type === 'Pod' && one.startedAt);
      expect(started.map(({ displayName }) => displayName)).toEqual(['plan']);
    });
  });
}
