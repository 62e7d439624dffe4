import { describe, expect, it } from 'vitest';
import { refOf, type People, type Person } from '../../Person';
import { savePolicy } from '../pipelines';
import { RULE_PIPELINE, waitForApproval } from '../requests';
import { mentions, type Notification } from './expectedChanges';
import {
  CONDITION_LINE,
  denyIf,
  requestDeployment,
  type PolicyPipeline,
} from './story';

const POLL = { timeout: 60_000, interval: 500 };
/** These policies only deny, and such a policy approves no request. */
const ONLY_A_REQUEST = ['confidence-unknown', 'action-confidence-low'];

async function confirm({ client }: Person, pipeline: string): Promise<void> {
  const { version } = await client.getPolicy(refOf(pipeline));
  await client.confirmPolicy(refOf(pipeline), { version });
}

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
    it.for<[PolicyPipeline, string, typeof confirm]>([
      ['negation-saved', 'confirms', confirm],
      ['negation-from-git', 'confirms', confirm],
      ['type-error', 'corrects', correct],
    ])(
      '%s: people decide until its owner %s it',
      async ([pipeline, , resolve], context) => {
        const { rita, adam, petra } = getPeople();
        await context.expect
          .poll(() => readPolicy(pipeline), POLL)
          .toHaveProperty(
            'upgradeReview.findings',
            expect.arrayContaining([
              expect.objectContaining({ line: CONDITION_LINE }),
            ]),
          );
        await context.expect
          .poll(async () => {
            const response = await petra.ask(
              '/notifications/notifications?limit=100',
            );
            const { notifications } = await response.json();
            return notifications.filter((one: Notification) =>
              mentions(one, pipeline),
            );
          }, POLL)
          .toHaveLength(1);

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
            message: expect.stringMatching(`\\b${CONDITION_LINE}\\b`),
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

    it('goes on if OPA is only stricter, and now denies 03:30', async () => {
      const { rita } = getPeople();
      const pipeline = 'leading-zero';
      expect(
        await requestDeployment(rita, pipeline, 'at-night', 'new'),
      ).toMatchObject({ state: 'Rejected', by: ['policy'] });
      expect(await listReasonsToWait(pipeline)).toEqual(ONLY_A_REQUEST);
      expect(await readPolicy(pipeline)).not.toHaveProperty('upgradeReview');
    });

    // The test of its daily limit shows that it still auto-approves.
    it('needs no review if it is unaffected', async () => {
      expect(await readPolicy(RULE_PIPELINE)).not.toHaveProperty(
        'upgradeReview',
      );
    });
  });
}
