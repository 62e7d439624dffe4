import { describe, expect, it } from 'vitest';
import { refOf, type People, type Person } from '../../Person';
import { confirmPolicy, savePolicy } from '../pipelines';
import { waitForApproval } from '../requests';
import {
  CONDITION_LINE,
  denyIf,
  requestDeployment,
  type PolicyPipeline,
} from './story';

/** These policies only deny, and such a policy approves no request. */
const ONLY_A_REQUEST = ['confidence-unknown', 'action-confidence-low'];

const correct = (person: Person, pipeline: string) =>
  savePolicy(person, pipeline, denyIf('action.parameters.env == "production"'));

/** The policies that were saved for the built-in engine that OPA has replaced. */
export function describePolicies(getPeople: () => People): void {
  const readPolicy = (pipeline: string) =>
    getPeople().petra.client.getPolicy(refOf(pipeline));

  async function listReasonsToWait(pipeline: PolicyPipeline) {
    const { rita, adam } = getPeople();
    const { id } = await requestDeployment(rita, pipeline, 'routine', 'new');
    const { gateHistory } = await adam.client.getWorkload(refOf(id));
    return gateHistory[0]?.policy?.reasons?.map(({ code }) => code);
  }

  describe.concurrent('a policy for the old engine', () => {
    it.for<[PolicyPipeline, string, typeof confirmPolicy, object[]]>([
      ['negation-saved', 'confirms', confirmPolicy, []],
      ['negation-from-git', 'confirms', confirmPolicy, []],
      [
        'type-error',
        'corrects',
        correct,
        [{ line: CONDITION_LINE, isError: true }],
      ],
    ])(
      '%s: people decide until its owner %s it',
      async ([pipeline, , resolve, findings]) => {
        const { rita, adam, petra } = getPeople();
        expect(await readPolicy(pipeline)).toMatchObject({
          upgradeReview: { findings },
        });

        const recorded = await requestDeployment(rita, pipeline, 'unsure');
        const next = await requestDeployment(
          rita,
          pipeline,
          'without-env',
          'new',
        );
        expect(next.state, next.message).toBe('Waiting');
        const { gateHistory } = await adam.client.getWorkload(refOf(next.id));
        expect(gateHistory[0]?.policy?.reasons).toContainEqual(
          expect.objectContaining({
            code: 'policy-unconfirmed',
            message: expect.stringContaining(`${pipeline}.rego predates`),
          }),
        );
        for (const { id } of [recorded, next]) {
          await adam.decide(id, { decision: 'approve' });
          expect(
            await waitForApproval(rita, id, ({ isEnded }) => isEnded),
          ).toMatchObject({ mayProceed: true, by: ['user:default/adam'] });
        }

        await resolve(petra, pipeline);

        expect(await readPolicy(pipeline)).not.toHaveProperty('upgradeReview');
        expect(await listReasonsToWait(pipeline)).toEqual(ONLY_A_REQUEST);
      },
    );

    it('denies 03:30 with OPA even before it is confirmed', async () => {
      const { rita } = getPeople();
      const pipeline = 'leading-zero';
      expect(await readPolicy(pipeline)).toHaveProperty('upgradeReview');
      expect(
        await requestDeployment(rita, pipeline, 'at-night', 'new'),
      ).toMatchObject({ state: 'Rejected', by: ['policy'] });
    });
  });
}
