import type { People } from '../../Person';
import { submitRequest, waitForApproval } from '../requests';

/** Leaves an approved template that waits for Continue, because the action before it failed. */
export async function pauseTemplates({ rita, adam }: People): Promise<void> {
  await rita.untilTemplate('download');
  await rita.untilTemplate('database');
  const id = await submitRequest(rita, 'paused');
  await adam.decide(id, { decision: 'approve' });
  await waitForApproval(
    rita,
    id,
    ({ actions }) => actions[1]?.result?.state === 'waiting',
  );
}
