import { describe, expect, it } from 'vitest';
import { isWaiting, type People } from '../../Person';
import { isEnded } from '../launch';
import { readLog } from '../readLog';
import { RETRIED } from './story';

const PETRA = 'user:default/petra';

export function describeWaitingRetry(getPeople: () => People): void {
  describe.concurrent('a retry that waits at its gate', () => {
    it('runs the failed step and the next one after an approval', async () => {
      const { petra } = getPeople();
      const readStartTimes = async (attempt: number) => {
        const { nodes } = await petra.client.getAttempt(RETRIED, attempt);
        return new Map(nodes.map(one => [one.displayName, one.startedAt]));
      };
      const waiting = await petra.until(RETRIED, isWaiting);
      expect(
        waiting.gateHistory.find(({ state }) => state === 'Waiting'),
      ).toMatchObject({
        attempt: 2,
        terms: { requester: 'user:default/adam' },
      });
      const signedAt = (await readStartTimes(1)).get('sign');
      expect(signedAt).toBeDefined();

      await petra.decide(RETRIED, { decision: 'approve' });

      const { state, message, gateHistory } = await petra.until(
        RETRIED,
        isEnded,
      );
      expect(state, message).toBe('Completed');
      expect(gateHistory).toContainEqual(
        expect.objectContaining({
          attempt: 2,
          state: 'Approved',
          outcome: expect.objectContaining({ by: [PETRA] }),
        }),
      );
      expect((await readStartTimes(2)).get('sign')).toBe(signedAt);
      expect(await readLog(petra, RETRIED, 'upload', 1)).toContain('503');
      expect(await readLog(petra, RETRIED, 'upload', 2)).toContain(
        'Uploaded orders 1.3.0',
      );
      expect(await readLog(petra, RETRIED, 'announce', 2)).toContain(
        'Announced',
      );
    });
  });
}
