import { assert, describe, expect, it } from 'vitest';
import { refOf } from '../../Person';
import { isEnded, runNow } from '../launch';
import { readLog } from '../readLog';
import type { Product } from '../startOnRecording';

const DAY_MS = 86_400_000;

export function describeFormSchedule(getProduct: () => Product): void {
  describe.concurrent('a schedule from the form', () => {
    it('is found by an identical retry, and runs with its values, approvers and gate time', async () => {
      const { people, recorded } = getProduct();
      const { rita, adam } = people;
      assert(recorded.sentSchedule);
      const { name, request, idempotencyKey } = recorded.sentSchedule;
      expect(
        await rita.client.createSchedule(request, { idempotencyKey }),
      ).toMatchObject({ name });

      const run = await runNow(rita, name);
      await adam.decide(run, { decision: 'approve' });

      const { state, message, gateHistory } = await adam.until(run, isEnded);
      expect(state, message).toBe('Completed');
      assert(gateHistory[0]);
      const { terms, openedAt, deadline } = gateHistory[0];
      expect(terms).toMatchObject({
        mode: 'Manual',
        approvers: ['group:default/approvers'],
        requiredApprovals: 1,
        requester: 'user:default/rita',
      });
      const days = (Date.parse(deadline) - Date.parse(openedAt)) / DAY_MS;
      expect(days).toBeCloseTo(3);
      expect(await readLog(adam, refOf(run), 'act')).toContain(
        'Sent 10 EUR to Sam',
      );
    });
  });
}
