import {
  LABELS,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CallContext, Caller } from '../callers/CallerResolver';
import { withReplacement } from '../read/withReplacement';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import type { ViewServices } from './services';
import { withMaskedGates } from './withMaskedGates';

/** Masks the gates of the current attempt, and marks those of a run that a batch has replaced. */
export async function withShownGates(
  context: CallContext<ViewServices>,
  { resource, uid, batch }: WorkloadSnapshot,
  detail: WorkloadDetail,
  caller: Pick<Caller, 'readable'>,
): Promise<WorkloadDetail> {
  const labels = batch ? { [LABELS.batch]: batch } : undefined;
  return withReplacement(
    context,
    { metadata: { name: resource.name, uid, labels } },
    await withMaskedGates(context, detail, resource, caller),
  );
}
