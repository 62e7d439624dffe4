import {
  WORKLOAD_STATES,
  type ListWorkloadsQuery,
  type WorkloadState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { normalizeTargetRef } from '../../domain/pipeline/target';
import { parseSearch } from '../../domain/workload/parseSearch';
import { matchesStateFilter } from '../../domain/workload/standing';
import type {
  HistoryColumn,
  HistoryFilter,
  HistoryQuery,
  HistorySearch,
} from '../../storage/history/History';
import type { AllowedWorkloads } from '../permissions/WorkloadPermissions';
import type { Caller } from '../callers/CallerResolver';
import { DEFAULT_SORT } from './queryLiveWorkloads';
import { DEFAULT_LIMIT } from '../read/paginateRows';

const ACTIVE_STATES: readonly WorkloadState[] = [
  'Pending',
  'Running',
  'Suspended',
];

/** Translates a list query for the archive, and limits it to what the caller may read. */
export function buildArchiveQuery(
  query: ListWorkloadsQuery,
  caller: Caller & { values?: AllowedWorkloads },
): HistoryQuery {
  const equals = (
    column: HistoryColumn,
    value: string | undefined,
  ): HistoryFilter[] =>
    value === undefined ? [] : [{ column, values: [value] }];
  const readable = caller.readable.getFilter(query);
  const allOf: HistoryFilter[] = [
    ...equals('cluster', query.cluster),
    ...equals('namespace', query.namespace),
    ...equals('owner', query.owner?.toLowerCase()),
    ...equals('requester', query.requester?.toLowerCase()),
    ...equals('pipeline', query.pipeline),
    ...(query.target
      ? equals('target', normalizeTargetRef(query.target) ?? query.target)
      : []),
    ...(query.schedule ? [{ schedule: query.schedule }] : []),
    { column: 'state', values: listEndedStates(query) },
    ...(query.shown?.length
      ? [{ column: 'shown' as const, values: query.shown }]
      : []),
    ...(query.createdSince ? [{ createdSince: query.createdSince }] : []),
    ...(query.createdUntil ? [{ createdUntil: query.createdUntil }] : []),
    ...(query.beganSince ? [{ beganSince: query.beganSince }] : []),
    ...(query.beganUntil ? [{ beganUntil: query.beganUntil }] : []),
    ...(query.finishedSince ? [{ finishedSince: query.finishedSince }] : []),
    ...(query.mine ? [buildOwnershipFilter(caller)] : []),
    ...(query.startedByMe && !caller.person ? [{ anyOf: [] }] : []),
    // Archived gates wait for nobody.
    ...(query.waitingForMe === undefined ? [] : [{ anyOf: [] }]),
    ...(query.wait && query.wait !== 'None' ? [{ anyOf: [] }] : []),
    ...(readable ? [readable] : []),
  ];
  return {
    filter: { allOf },
    ...(query.q && { search: buildArchiveSearch(query.q, caller.values) }),
    kubernetesId: query.kubernetesId,
    cronWorkflow: query.cronWorkflow,
    isGateless: query.gateless,
    ...(query.startedByMe && {
      startedBy: caller.person?.userEntityRef.toLowerCase(),
    }),
    sort: query.sort ?? DEFAULT_SORT,
    cursor: query.cursor,
    ...(query.groupBatches && { groupBatches: true }),
    limit: query.limit ?? DEFAULT_LIMIT,
    maxTotal: query.maxTotal,
  };
}

/** Searches the values of only those attempts that `values` allows. */
export function buildArchiveSearch(
  text: string,
  values: AllowedWorkloads | undefined,
): HistorySearch {
  const withValues = values
    ? (values.getFilter() ?? { allOf: [] })
    : { anyOf: [] };
  return { ...parseSearch(text), withValues };
}

/** The archive has only ended attempts. */
function listEndedStates(query: ListWorkloadsQuery): WorkloadState[] {
  return WORKLOAD_STATES.filter(
    state => !ACTIVE_STATES.includes(state) && matchesStateFilter(state, query),
  );
}

function buildOwnershipFilter({ person }: Caller): HistoryFilter {
  if (!person) {
    return { anyOf: [] };
  }
  const { userEntityRef, ownershipEntityRefs } = person;
  return {
    anyOf: [
      { column: 'requester', values: [userEntityRef.toLowerCase()] },
      {
        column: 'owner',
        values: [userEntityRef, ...ownershipEntityRefs].map(ref =>
          ref.toLowerCase(),
        ),
      },
    ],
  };
}
