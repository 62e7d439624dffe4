import { describe, expect, it } from 'vitest';
import { refOf, type People } from '../../Person';
import { PIPELINE } from '../launch';
import { confirmPolicy } from '../pipelines';
import {
  isSpotCheck,
  requestRefunds,
  RULE_PIPELINE,
  waitForApproval,
} from '../requests';
import { CHECKED_PIPELINE } from '../spotChecks/story';
import { listHeldPipelines } from './expectedChanges';

/** Holds the policies from before OPA, and no others. Confirms those whose rules the later tests need. */
export function describeHeldPolicies(
  file: string,
  getPeople: () => People,
): void {
  const held = listHeldPipelines(file);

  async function listHeldInSetup() {
    const { sections } = await getPeople().petra.client.getSetup();
    return sections
      .flatMap(({ lines }) => lines)
      .filter(({ reason }) => reason?.includes('predates the OPA engine'))
      .map(({ what }) => what)
      .sort();
  }
  const toSetupLine = (pipeline: string) =>
    `The policy of ${pipeline} in agent-workloads-demo can auto-approve`;

  describe('the policies from before OPA', () => {
    it('are the ones that Setup names', async () => {
      expect(await listHeldInSetup()).toEqual(held.map(toSetupLine));
    });

    if (held.includes(PIPELINE))
      it('say so on their page and at their waiting gates', async () => {
        const { client } = getPeople().petra;
        expect(await client.getPolicy(refOf(PIPELINE))).toHaveProperty(
          'upgradeReview',
          { findings: [] },
        );
        const { gateHistory } = await client.getWorkload(refOf('run-again'));
        expect(gateHistory[0]?.policy?.reasons).toContainEqual({
          code: 'policy-unconfirmed',
          message: expect.stringContaining("the pipeline's Policy tab"),
        });
      });

    if (held.includes(RULE_PIPELINE))
      it('apply no rule until they are confirmed, and their rules need a review', async () => {
        const people = getPeople();
        const { rita, petra } = people;
        const { id, state, policyReasons } = await requestRefunds(people, [70]);
        expect(state).toBe('Waiting');
        expect(policyReasons?.join()).toContain('predates the OPA engine');
        await rita.client.withdrawApproval(id);
        await waitForApproval(rita, id, ({ isEnded }) => isEnded);

        // The test of its daily limit shows that it auto-approves again.
        await confirmPolicy(petra, RULE_PIPELINE);

        expect(await listHeldInSetup()).not.toContain(
          toSetupLine(RULE_PIPELINE),
        );
        expect(await petra.client.getRules(refOf(RULE_PIPELINE))).toMatchObject(
          { teamRules: [{ state: 'counts', needsReview: true }] },
        );
      });

    if (held.includes(CHECKED_PIPELINE))
      it('go on with a waiting spot check once they are confirmed', async () => {
        const { rita, adam, petra } = getPeople();
        const id = await adam.untilAsked(CHECKED_PIPELINE);
        await confirmPolicy(petra, CHECKED_PIPELINE);
        expect(await waitForApproval(rita, id, isSpotCheck)).toMatchObject({
          state: 'Waiting',
        });
      });
  });
}
