import { describe, expect, it } from 'vitest';
import { refOf, type People } from '../../Person';
import { answers, isEnded } from '../launch';
import { SAME_STEP_NAME } from './story';

export function describeParallelSteps(getPeople: () => People): void {
  describe.concurrent('a gate whose parallel steps share a name', () => {
    it('keeps its evidence and its first approval, so the second one completes the run', async () => {
      const { petra } = getPeople();
      const { nodes } = await petra.client.getAttempt(refOf(SAME_STEP_NAME), 1);
      const plans = nodes
        .filter(({ displayName }) => displayName === 'plan')
        .flatMap(({ outputs = [] }) => outputs)
        .filter(({ name }) => name === 'summary')
        .map(({ value }) => value);
      expect(plans.sort()).toEqual(['Plan for eu', 'Plan for us']);

      await petra.decide(SAME_STEP_NAME, {
        decision: 'approve',
        selection: { answers },
      });

      const { state, message } = await petra.until(SAME_STEP_NAME, isEnded);
      expect(state, message).toBe('Completed');
    });
  });
}
