import {
  LABELS,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { canonicalJson } from '../../core/domain/digest';
import { RUN_RETRIED } from '../../core/domain/workload/observed';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { CleanupServices } from './services';
import { BatchReader } from '../batches';

/** Stores what only the resource knows, before it is removed. `record` is its last attempt. Usually writes nothing. */
export async function completeRecords(
  services: CleanupServices,
  workload: AgentWorkload,
  record: AttemptRecord,
): Promise<void> {
  const completed = completeAttempt(record, workload);
  if (canonicalJson(completed) !== canonicalJson(record))
    await services.history.upsert(completed);
  await new BatchReader(services).recordLaunch(workload);
}

/** Earlier releases didn't archive these labels, and a retry in Argo is noticed only after the attempt was archived. */
function completeAttempt(
  record: AttemptRecord,
  { metadata: { labels }, status }: AgentWorkload,
): AttemptRecord {
  const batch = record.batch ?? labels?.[LABELS.batch];
  const schedule = record.schedule ?? labels?.[LABELS.schedule];
  const retried = status?.conditions?.find(
    ({ type, reason }) => type === 'GateTampered' && reason === RUN_RETRIED,
  );
  const others = (record.status.conditions ?? []).filter(
    ({ type }) => type !== retried?.type,
  );
  return {
    ...record,
    ...(batch && { batch }),
    ...(schedule && { schedule }),
    ...(retried && {
      status: { ...record.status, conditions: [...others, retried] },
    }),
  };
}
