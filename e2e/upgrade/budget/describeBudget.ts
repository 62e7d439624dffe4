import { describe, expect, it } from 'vitest';
import { isWaiting, refOf, type People } from '../../Person';
import { HELD, SPENT } from './story';

export function describeBudget(getPeople: () => People): void {
  describe.concurrent('a used-up budget', () => {
    it("has the month's usage, and holds its run until the owner adds to it", async () => {
      const { rita } = getPeople();
      const { usage } = await rita.client.getWorkload(refOf(SPENT));
      expect(usage).toMatchObject({ calls: 3, costUsd: 1.25 });
      const request = await rita.untilAsked('approvals');
      const { message } = await rita.client.getWorkload(refOf(HELD));
      expect(message).toContain('$1.25 of $1.00 this month');
      expect(message).toContain(request);

      await rita.decide(request, { decision: 'approve' });

      await rita.until(HELD, isWaiting);
    });
  });
}
