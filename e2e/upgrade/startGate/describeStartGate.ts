import { describe, expect, it } from 'vitest';
import { isWaiting, type People } from '../../Person';
import { isEnded } from '../launch';
import { readLog } from '../readLog';
import { REPORT } from './story';

const ADAM = 'user:default/adam';
const PETRA = 'user:default/petra';

export function describeStartGate(getPeople: () => People): void {
  describe.concurrent('a start gate with one of two approvals', () => {
    it('holds every step until the second approval', async () => {
      const { adam } = getPeople();
      const waiting = await adam.until(REPORT, isWaiting);
      expect(waiting.gateHistory).toMatchObject([
        { beforeStart: true, given: [PETRA] },
      ]);
      const { nodes } = await adam.client.getAttempt(REPORT, 1);
      expect(nodes.filter(one => one.type === 'Pod' && one.startedAt)).toEqual(
        [],
      );

      await adam.decide(REPORT, { decision: 'approve' });

      const { state, message, gateHistory } = await adam.until(REPORT, isEnded);
      expect(state, message).toBe('Completed');
      expect(gateHistory).toMatchObject([
        { state: 'Approved', outcome: { by: [PETRA, ADAM] } },
      ]);
      expect(await readLog(adam, REPORT, 'publish')).toContain('to production');
    });
  });
}
