import { describe, expect, it } from 'vitest';
import { isWaiting, type People } from '../../Person';
import { isEnded } from '../launch';
import { RELEASE } from './story';

const ADAM = 'user:default/adam';
const PETRA = 'user:default/petra';

export function describeProductionGate(getPeople: () => People): void {
  describe.concurrent('a production gate with one of two approvals', () => {
    it('keeps its rule, and deploys after the second approval', async () => {
      const { adam } = getPeople();
      const waiting = await adam.until(RELEASE, isWaiting);
      expect(
        waiting.gateHistory.find(({ state }) => state === 'Waiting'),
      ).toMatchObject({
        given: [PETRA],
        terms: { rules: [{ name: 'production', requiredApprovals: 2 }] },
      });

      await adam.decide(RELEASE, { decision: 'approve' });

      const { state, message, gateHistory } = await adam.until(
        RELEASE,
        isEnded,
      );
      expect(state, message).toBe('Completed');
      expect(gateHistory).toMatchObject([
        { state: 'Approved', outcome: { by: [PETRA, ADAM] } },
        { state: 'Approved', outcome: { by: [ADAM] } },
      ]);
      const { nodes } = await adam.client.getAttempt(RELEASE, 1);
      expect(nodes.filter(({ type }) => type === 'Pod')).toMatchObject([
        { displayName: 'deploy', phase: 'Succeeded' },
        { displayName: 'deploy', phase: 'Succeeded' },
      ]);
    });
  });
}
