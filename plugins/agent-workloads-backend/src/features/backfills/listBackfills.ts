import type { BackfillList } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import { readCronWorkflow } from '../retry';
import { toBackfillView } from './Backfill';
import type { BackfillServices } from './services';
import { mayStopBackfill } from './stopBackfill';

const LIMIT = 5;

export async function listBackfills(
  context: CallContext<BackfillServices>,
  ref: WorkloadRef,
): Promise<BackfillList> {
  const { store, cron } = await readCronWorkflow(context, ref, 'read');
  const latest = await context.backfills.listLatest(
    store.clusterUid,
    cron.metadata.uid,
    LIMIT,
  );
  const active = latest.find(({ finishedAt }) => !finishedAt);
  const mayStop = Boolean(
    active && (await mayStopBackfill(context, ref, active)),
  );
  return { items: latest.map(each => toBackfillView(each, mayStop)) };
}
