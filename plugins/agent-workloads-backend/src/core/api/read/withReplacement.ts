import { ConflictError } from '@backstage/errors';
import type {
  ObjectMeta,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The part of a workload that the archive also has. */
export interface WorkloadIdentity {
  metadata: Pick<ObjectMeta, 'name' | 'uid' | 'labels'>;
}

/** Returns the ID of the batch that has replaced a workload. */
export type ReplacementSource = (
  workload: WorkloadIdentity,
) => Promise<string | undefined>;

type ReplacementContext = { replacementSources: readonly ReplacementSource[] };

/** Another attempt would put the outdated change back into the pull request. */
export async function assertNotReplaced(
  context: ReplacementContext,
  workload: WorkloadIdentity,
): Promise<void> {
  const batch = await findReplacement(context, workload);
  if (batch) throw new ConflictError(formatRefusal(batch));
}

/** Marks a workload that was replaced, and its waiting gates. */
export async function withReplacement(
  context: ReplacementContext,
  workload: WorkloadIdentity,
  detail: WorkloadDetail,
): Promise<WorkloadDetail> {
  const replacedByBatch = await findReplacement(context, workload);
  if (!replacedByBatch) return detail;
  const gateHistory = detail.gateHistory.map(gate =>
    gate.state === 'Waiting' ? { ...gate, replacedByBatch } : gate,
  );
  const controls = detail.controls && {
    ...detail.controls,
    refusals: {
      ...detail.controls.refusals,
      runAgain: formatRefusal(replacedByBatch),
    },
  };
  return { ...detail, replacedByBatch, gateHistory, controls };
}

async function findReplacement(
  { replacementSources }: ReplacementContext,
  workload: WorkloadIdentity,
): Promise<string | undefined> {
  const found = await Promise.all(
    replacementSources.map(source => source(workload)),
  );
  return found.find(Boolean);
}

function formatRefusal(batch: string): string {
  return `This run can't be repeated, because the batch ${batch} has replaced it. Continue in that batch`;
}
