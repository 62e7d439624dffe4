import type {
  InsightFigures,
  LongestWait,
  ShownGateState,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { POLICY_ACTOR } from '../../core/domain/actions/actionRecords';
import { isBypassOfAttempt } from '../../core/domain/gate/isBypassOfAttempt';
import { classifyResolution } from '../../core/domain/gate/shownState';
import { truncate } from '../../core/domain/text';
import { computeStanding } from '../../core/domain/workload/standing';
import type { AttemptRecord } from '../../core/storage/history/records';

const COUNTS = [
  ...(['runs', 'failed', 'autoApproved', 'rejectedByPolicy'] as const),
  ...(['approved', 'changed', 'rejected', 'expired', 'merged'] as const),
  ...([
    'answered',
    'bypassed',
    'sentBack',
    'nothingApproved',
    'revoked',
  ] as const),
];
const AMOUNTS = [...COUNTS, 'costUsd'] as const;
/** Each bucket of decision times is 10% longer than the last, so the median is off by at most 5%. */
const BUCKET_RATIO = 1.1;

type Count = (typeof COUNTS)[number];
type Run = Pick<
  AttemptRecord,
  'cluster' | 'namespace' | 'name' | 'workloadUid' | 'attempt' | 'spec'
>;

/** For each outcome, the count that people's decisions go to. */
const DECISION_COUNTS: Partial<Record<ShownGateState, Count>> = {
  Answered: 'answered',
  Changed: 'changed',
  NothingApproved: 'changed',
  SentBack: 'changed',
  Rejected: 'rejected',
  TimedOut: 'expired',
};

/** A separate event, by the end of its ID, also completes the sums of earlier versions. */
const DETAILS: Partial<Record<ShownGateState, [id: string, Sums]>> = {
  NothingProposed: ['empty', { autoApproved: -1 }],
  NothingApproved: ['excluded', { nothingApproved: 1 }],
  SentBack: ['sent back', { sentBack: 1 }],
};

/** Figures in a form that can be added up. */
export interface Sums extends Partial<Record<Count, number>> {
  /** The buckets that have decisions by people, in ascending order, and the number in each. */
  buckets?: number[];
  bucketCounts?: number[];
  longestWait?: LongestWait;
  costUsd?: number;
  isCostLowerBound?: boolean;
}

/** The start of an attempt, its failure, and the outcomes of its gates. None of them changes later. */
export function listEvents(
  record: AttemptRecord,
): Array<{ id: string; at: string; sums: Sums }> {
  if (!record.workflow) return [];
  const { argoWorkflow, gates = [] } = record.status;
  const at = argoWorkflow?.createdAt ?? record.startedAt ?? record.createdAt;
  const outcomes = gates.flatMap(({ resolution, ...gate }) => {
    if (!resolution) return [];
    const shown = classifyResolution(gate, resolution);
    const byPolicy = shown === 'Rejected' ? 'rejectedByPolicy' : 'autoApproved';
    const isByPolicy = resolution.by.includes(POLICY_ACTOR);
    const outcome = isByPolicy
      ? byPolicy
      : (DECISION_COUNTS[shown] ?? 'approved');
    const sums: Sums = { [outcome]: 1 };
    const wait = getWait(record, gate, resolution.at);
    if (!isByPolicy) sums.longestWait = wait;
    if (sums.longestWait && outcome !== 'expired') {
      const bucket = Math.log(wait.seconds || 1) / Math.log(BUCKET_RATIO);
      sums.buckets = [Math.round(bucket)];
      sums.bucketCounts = [1];
    }
    const event = { id: gate.nodeId, at: resolution.at, sums };
    const [id, detail] = DETAILS[shown] ?? [];
    return detail
      ? [event, { ...event, id: `${gate.nodeId} ${id}`, sums: detail }]
      : [event];
  });
  const bypasses = gates
    .filter(gate => isBypassOfAttempt(gate, record))
    .map(({ nodeId, openedAt, resolvedAt = openedAt }) => ({
      id: `${nodeId} bypassed`,
      at: resolvedAt,
      sums: { bypassed: 1 },
    }));
  const { state, standing = state } = computeStanding({
    ...record.status,
    phase: record.phase,
  });
  const hasFailed = record.ended && standing === 'Failed';
  return [
    { id: '', at, sums: { runs: 1 } },
    ...(hasFailed ? [{ id: ' failed', at, sums: { failed: 1 } }] : []),
    ...outcomes,
    ...bypasses,
  ];
}

export function getWait(
  { cluster, namespace, name, workloadUid: uid, attempt, spec }: Run,
  { nodeId, openedAt }: Pick<WorkloadGate, 'nodeId' | 'openedAt'>,
  until: string,
): LongestWait {
  const ms = Date.parse(until) - Date.parse(openedAt);
  return {
    cluster,
    namespace,
    name,
    uid,
    attempt,
    nodeId,
    objective: truncate(spec.objective.split('\n')[0] ?? '', 120),
    seconds: Math.max(0, Math.round(ms / 1000)),
  };
}

export function addUp(items: readonly Sums[]): Sums {
  const counts: number[] = [];
  const total: Sums = {};
  for (const item of items) {
    for (const name of AMOUNTS) {
      const amount = item[name];
      if (amount !== undefined) total[name] = (total[name] ?? 0) + amount;
    }
    item.buckets?.forEach((bucket, index) => {
      counts[bucket] =
        (counts[bucket] ?? 0) + (item.bucketCounts?.[index] ?? 0);
    });
    if ((item.longestWait?.seconds ?? -1) > (total.longestWait?.seconds ?? -1))
      total.longestWait = item.longestWait;
    total.isCostLowerBound ||= item.isCostLowerBound;
  }
  // These methods skip the holes in `counts`.
  total.buckets = counts.map((_, bucket) => bucket).filter(() => true);
  total.bucketCounts = counts.filter(() => true);
  return total;
}

export function toFigures(items: readonly Sums[]): InsightFigures {
  const {
    buckets = [],
    bucketCounts = [],
    isCostLowerBound = false,
    ...sums
  } = addUp(items);
  return {
    runs: 0,
    failed: 0,
    autoApproved: 0,
    rejectedByPolicy: 0,
    approved: 0,
    changed: 0,
    rejected: 0,
    expired: 0,
    ...sums,
    isCostLowerBound,
    medianSeconds: getMedian(
      buckets,
      bucketCounts,
      sums.longestWait?.seconds ?? 0,
    ),
  };
}

function getMedian(
  buckets: readonly number[],
  counts: readonly number[],
  longest: number,
) {
  const total = counts.reduce((sum, count) => sum + count, 0);
  if (total === 0) return undefined;
  const getSeconds = (rank: number) => {
    let seen = 0;
    const index = counts.findIndex(count => (seen += count) >= rank);
    return BUCKET_RATIO ** (buckets[index] ?? 0);
  };
  const median = (getSeconds(total / 2) + getSeconds((total + 1) / 2)) / 2;
  return Math.min(Math.round(median), longest);
}
