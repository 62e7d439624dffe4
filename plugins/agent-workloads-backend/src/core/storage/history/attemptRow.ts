import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listStepValues } from '../../domain/run/masking/runSecrets';
import { listFailedSteps } from '../../domain/run/listStepFailures';
import { getArchivedKind } from '../../domain/run/runKind';
import { getAttemptBeginning } from '../../domain/workload/getAttemptBeginning';
import { listSearchTexts } from '../../domain/workload/listSearchTexts';
import { computeStanding } from '../../domain/workload/standing';
import { toSearchValues } from '../../domain/workload/toSearchValues';
import {
  getPrivateKind,
  type PrivateKind,
} from '../../domain/workload/runReaders';
import {
  listRecordReaders,
  parseReadersColumn,
  toReadersColumn,
} from './readersColumn';
import { type AttemptRecord, getArchivedParameters } from './records';
import { toBriefColumn } from './attemptBrief';
import { toStorable } from './storable';

export const TABLE = 'attempts';
export const KEY = ['cluster_uid', 'workload_uid', 'attempt'];
/** When an attempt began. A query must use this expression, because the indexes have it. */
export const BEGAN = 'coalesce(started_at, began_at, created_at)';

export interface AttemptRow {
  cluster_uid: string;
  workload_uid: string;
  attempt: number;
  cluster: string;
  namespace: string;
  name: string;
  owner: string | null;
  requester: string | null;
  /** The same in all attempts of a workload. See `readersColumn.ts`. */
  readers: string | null;
  private_kind: PrivateKind | null;
  target: string | null;
  kubernetes_id: string | null;
  batch: string | null;
  /** Null once its results have been searched for a pull request. */
  results_due_at: string | null;
  pipeline: string;
  /** A `WorkloadState`. */
  phase: string;
  /** The state that the UI shows instead of `phase`, if any. */
  standing: string | null;
  ended: boolean;
  newest: boolean;
  /** False until the daily sums include this version of the record. */
  summed: boolean;
  created_at: string;
  started_at: string | null;
  began_at: string | null;
  finished_at: string | null;
  search: string;
  search_title: string | null;
  search_values: string | null;
  /** Null marks a row that `fillOldRows` hasn't reached yet. */
  search_pairs: string | null;
  cron_workflow: string | null;
  /** Each name is between spaces. */
  called_templates: string | null;
  submitter: string | null;
  /** When an ended outside run without a gate finished. */
  gateless_finished_at: string | null;
  /** See `attemptBrief.ts`. */
  brief: string | null;
  record: string;
}

/** The columns for an attempt's state, start and search. They depend only on the record, so they can be written again. */
export function toListColumns(
  record: AttemptRecord,
  secrets: readonly string[],
) {
  const { state, standing = null } = computeStanding({
    ...record.status,
    phase: record.phase,
  });
  const { values, pairs } = toSearchValues(
    {
      kind: getArchivedKind(record),
      spec: record.spec,
      scheduledTime: record.scheduledTime,
      timeZone: record.timeZone,
      parameters: getArchivedParameters(record),
      listOtherValues: () => [
        ...listStepValues(record.nodes),
        ...Object.values(record.trace?.groups ?? {}).flatMap(
          ({ inputs }) => inputs?.items ?? [],
        ),
        ...(record.outputs?.parameters ?? []),
      ],
    },
    secrets,
  );
  return {
    phase: state,
    standing,
    started_at: record.startedAt ?? null,
    began_at: getAttemptBeginning(record),
    search: toStorable(
      toSearchText(listSearchTexts(record.name, record).join('\n')),
    ),
    search_values: toStorable(values),
    search_pairs: toStorable(pairs),
  };
}

export function toAttemptRow(
  record: AttemptRecord,
  secrets: readonly string[],
): Omit<AttemptRow, 'newest'> {
  return {
    ...toListColumns(record, secrets),
    cluster_uid: record.clusterUid,
    workload_uid: record.workloadUid,
    attempt: record.attempt,
    cluster: record.cluster,
    namespace: record.namespace,
    name: record.name,
    // Entity refs ignore case. Filters use lower case.
    owner: record.owner?.toLowerCase() ?? null,
    requester: record.requester?.toLowerCase() ?? null,
    readers: toReadersColumn(listRecordReaders(record)),
    private_kind: getPrivateKind(getArchivedKind(record), record.spec) ?? null,
    target: record.target ?? null,
    kubernetes_id: record.kubernetesId ?? null,
    batch: record.batch || null,
    results_due_at: record.ended && record.target ? record.createdAt : null,
    pipeline: record.pipeline.name,
    ended: record.ended,
    summed: false,
    created_at: record.createdAt,
    finished_at: record.finishedAt ?? null,
    search_title: record.searchTitle ?? null,
    called_templates: record.calledTemplates?.length
      ? toStorable(` ${record.calledTemplates.join(' ')} `)
      : null,
    cron_workflow: record.trigger?.cronWorkflow ?? null,
    submitter: record.submitter
      ? toStorable(record.submitter).slice(0, 255)
      : null,
    gateless_finished_at:
      (record.isGateless && record.ended && record.finishedAt) || null,
    brief: toBriefColumn(record),
    record: JSON.stringify(record),
  };
}

/**
 * Reads a record of any release. It adds only what follows from the record itself: absent `authors`, `lineage` or
 * `parameters` can mean unknown, and `status` has sealed parts.
 */
export function parseAttemptRow(
  row: Pick<AttemptRow, 'record'> & Partial<Pick<AttemptRow, 'readers'>>,
): AttemptRecord {
  const record: AttemptRecord = JSON.parse(row.record);
  // An old record lacks Argo's groups, so any of its failed steps may have ended it.
  if (!record.endedBy && record.phase === 'Failed')
    record.endedBy = listFailedSteps(record.nodes).map(({ id }) => id);
  const own = listRecordReaders(record);
  const others = parseReadersColumn(row.readers).filter(
    reader => !own.includes(reader),
  );
  return others.length > 0
    ? { ...record, readers: [...(record.readers ?? []), ...others] }
    : record;
}
