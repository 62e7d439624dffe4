import { isWaiting, type People } from '../../Person';
import { CONNECTED } from '../connectedRuns/story';

const TEMPLATE = 'release';
export const RELEASE = { ...CONNECTED, name: 'half-approved-release' };

/** Leaves a release that has passed staging. An approval rule requires two people for production, and Petra has approved. */
export async function approveProductionOnce({
  rita,
  adam,
  petra,
}: People): Promise<void> {
  await rita.untilPipeline(TEMPLATE);
  await rita.client.launch(
    {
      ...RELEASE,
      objective: 'Release the shop.',
      pipeline: { name: TEMPLATE },
      parameters: { version: '3.1.0' },
    },
    { idempotencyKey: RELEASE.name },
  );
  await adam.decide(RELEASE, { decision: 'approve' });
  await petra.until(
    RELEASE,
    run => run.gateHistory.length === 2 && isWaiting(run),
  );
  await petra.decide(RELEASE, { decision: 'approve' });
}
