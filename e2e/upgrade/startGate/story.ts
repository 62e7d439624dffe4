import type { People } from '../../Person';
import { CONNECTED } from '../connectedRuns/story';

const TEMPLATE = 'sales-report';
export const REPORT = { ...CONNECTED, name: 'half-approved-report' };

/** Leaves a run that needs two approvals before it starts. Petra has approved. */
export async function approveStartOnce({ rita, petra }: People): Promise<void> {
  await rita.untilPipeline(TEMPLATE);
  await rita.client.launch(
    {
      ...REPORT,
      objective: 'Publish the sales report.',
      pipeline: { name: TEMPLATE },
      parameters: { env: 'production' },
    },
    { idempotencyKey: REPORT.name },
  );
  await petra.decide(REPORT, { decision: 'approve' });
}
