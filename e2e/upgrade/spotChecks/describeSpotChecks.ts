import { describe, expect, it } from 'vitest';
import { refOf, type People } from '../../Person';
import { isSpotCheck } from '../requests';
import {
  CHECKED_PIPELINE,
  passOnSpotCheck,
  REFUND,
  requestActions,
  RESTART,
} from './story';

export function describeSpotChecks(getPeople: () => People): void {
  describe.concurrent('a hand-written rule and a rule from the form', () => {
    it('keep their spot checks, and count the next one', async context => {
      const { rita, adam, petra } = getPeople();
      const readChecks = async () => {
        const rules = await petra.client.getRules(refOf(CHECKED_PIPELINE));
        const byHand = rules.teamRules.find(({ name }) => name === 'restarts');
        const fromForm = rules.teamRules.find(rule => rule !== byHand);
        return { byHand: byHand?.spotChecks, fromForm: fromForm?.spotChecks };
      };

      await passOnSpotCheck(rita, await adam.untilAsked(CHECKED_PIPELINE));
      const next = await requestActions(rita, [RESTART, REFUND]);
      expect(next).toSatisfy(isSpotCheck);
      await adam.decide(next.id, { decision: 'approve' });

      await context.expect.poll(readChecks, { timeout: 60_000 }).toMatchObject({
        byHand: { acceptedRate: 0, gates: 2, rejected: 1 },
        fromForm: { acceptedRate: 0.2, gates: 2, rejected: 0 },
      });
    });
  });
}
