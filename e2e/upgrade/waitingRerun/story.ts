import { hasEnded, isWaiting, Person, type People } from '../../Person';
import { DEPLOY, ORDERS } from '../ordersNamespace';

export const RERUN = { ...ORDERS, name: 'rerun-deploy' };

/**
 * Leaves a start gate with one of two approvals, Petra's. Omar, who is an approver too, launched the run, and Adam rejected
 * it. Rita has run it again without changes.
 */
export async function requestRerun(
  { rita, adam, petra }: People,
  portal: string,
): Promise<void> {
  const omar = await Person.signIn(portal, 'omar');
  await omar.client.launch(
    {
      ...RERUN,
      objective: 'Deploy the orders service.',
      pipeline: { name: DEPLOY },
      parameters: { version: '5.2.0' },
    },
    { idempotencyKey: RERUN.name },
  );
  await adam.decide(RERUN, { decision: 'reject', comment: 'After the sale' });
  const { controls } = await rita.until(RERUN, hasEnded);
  await rita.client.runAgain(RERUN, {
    attempt: 1,
    specDigest: controls?.specDigest ?? '',
  });
  await petra.until(RERUN, run => run.attempt === 2 && isWaiting(run));
  await petra.decide(RERUN, { decision: 'approve' });
}
