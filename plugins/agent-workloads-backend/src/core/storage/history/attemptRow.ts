import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listStepValues } from '../../domain/run/masking/runSecrets';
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
import type { AttemptRecord } from './records';
import { toStorable } from './storable';

export const TABLE = 'attempts';
export const KEY = ['cluster_uid', 'workload_uid', 'attempt'];
/** When an attempt began, as the indexes have it. Also right for rows that an earlier version writes. */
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
  /** Null in old rows. */
  started_at: string | null;
  /** Null in most old rows, so queries use `BEGAN`. */
  began_at: string | null;
  finished_at: string | null;
  search: string;
  search_title: string | null;
  /** Null in old rows. */
  search_values: string | null;
  /** Null in old rows, also in some that have `search_values`. */
  search_pairs: string | null;
  cron_workflow: string | null;
  /** Each name is between spaces. */
  called_templates: string | null;
  submitter: string | null;
  /** When an ended outside run without a gate finished. */
  gateless_finished_at: string | null;
  record: string;
}

export function toAttemptRow(
  record: AttemptRecord,
  secrets: readonly string[],
): Omit<AttemptRow, 'newest'> {
  const { state, standing = null } = computeStanding({
    ...record.status,
    phase: record.phase,
  });
  const { values, pairs } = toSearchValues(
    {
      kind: getArchivedKind(record),
      spec: record.spec,
      parameters: record.parameters,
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
    phase: state,
    standing,
    ended: record.ended,
    summed: record.isGateless ?? false,
    created_at: record.createdAt,
    started_at: record.startedAt ?? null,
    began_at: getAttemptBeginning(record),
    finished_at: record.finishedAt ?? null,
    search: toStorable(
      toSearchText(listSearchTexts(record.name, record.spec).join('\n')),
    ),
    search_title: record.searchTitle ?? null,
    search_values: toStorable(values),
    search_pairs: toStorable(pairs),
    called_templates: record.calledTemplates?.length
      ? toStorable(` ${record.calledTemplates.join(' ')} `)
      : null,
    cron_workflow: record.trigger?.cronWorkflow ?? null,
    submitter: record.submitter
      ? toStorable(record.submitter).slice(0, 255)
      : null,
    gateless_finished_at:
      (record.isGateless && record.ended && record.finishedAt) || null,
    record: JSON.stringify(record),
  };
}

export function parseAttemptRow(
  row: Pick<AttemptRow, 'record'> & Partial<Pick<AttemptRow, 'readers'>>,
): AttemptRecord {
  const record: AttemptRecord = JSON.parse(row.record);
  const own = listRecordReaders(record);
  const others = parseReadersColumn(row.readers).filter(
    reader => !own.includes(reader),
  );
  return others.length > 0
    ? { ...record, readers: [...(record.readers ?? []), ...others] }
    : record;
}
