import type {
  ListWorkloadsQuery,
  WorkloadPage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AttemptRecord } from '../../storage/history/History';
import { buildArchiveQuery } from './buildArchiveQuery';
import {
  type EarlierMatches,
  findEarlierMatches,
  showEarlierMatches,
} from './earlierMatches';
import { listRevokedOutcomes } from './findRevocation';
import { findWaitingMatches } from './searchGates';
import { listRowValues } from './listRowValues';
import { oneDayBefore, queryLiveWorkloads } from './queryLiveWorkloads';
import type { LiveWorkloads } from '../read/LiveWorkloads';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import { toWorkloadSummary, type ViewContext } from './workloadViews';
import { limitToOwnRuns } from './limitToOwnRuns';
import type { CallContext } from '../callers/CallerResolver';
import type { ViewServices } from './services';
import { VALUE_PERMISSIONS, buildViewContext } from './buildViewContext';

/** Returns only what the caller may read. That includes the counts. */
export async function listWorkloads(
  context: CallContext<ViewServices>,
  asked: ListWorkloadsQuery,
): Promise<WorkloadPage> {
  const { audience, callers, clusters, history, liveWorkloads } = context;
  const query = asked.sinceCreation ? limitToOwnRuns(clusters, asked) : asked;
  const caller = await callers.resolve(context.credentials, VALUE_PERMISSIONS);
  const view = buildViewContext(context, caller);
  audience.add(caller);
  const findMatches = (rows: readonly WorkloadSnapshot[]) =>
    query.q
      ? findEarlierMatches(context, rows, query.q, caller.values)
      : new Map<string, number>();
  const toItems = async (
    rows: WorkloadSnapshot[],
    matches: EarlierMatches,
    records?: AttemptRecord[],
  ) => {
    const permitted = query.withParameters ? caller.values : undefined;
    const [values, matched, revoked] = await Promise.all([
      permitted ? listRowValues(context, rows, permitted, records) : [],
      showEarlierMatches(context, rows, matches, permitted),
      listRevokedOutcomes(context, rows),
    ]);
    return rows.map((snapshot, index) => ({
      ...toWorkloadSummary(snapshot, view),
      ...values[index],
      ...revoked[index],
      ...(matched[index] && { matchedAttempt: matched[index] }),
    }));
  };
  if (!query.archived) {
    if (query.q)
      await context.liveSearchValues.load(
        liveWorkloads.list.read(view.now).groups,
        caller.values,
      );
    const earlierMatches = await findMatches(
      query.q ? listReadableReruns(liveWorkloads, view) : [],
    );
    const gateMatches =
      query.q && query.waitingForMe !== undefined
        ? await findWaitingMatches(context, query.q, view)
        : undefined;
    const { cronRuns, ...page } = queryLiveWorkloads(
      liveWorkloads.list,
      query,
      { ...view, earlierMatches, gateMatches },
    );
    const items = (await toItems(page.items, earlierMatches)).map(item =>
      cronRuns?.has(item.uid)
        ? { ...item, cronRuns: cronRuns.get(item.uid) }
        : item,
    );
    return { ...page, items };
  }
  const { counts } = queryLiveWorkloads(liveWorkloads.list, {}, view);
  const finishedSince = oneDayBefore(view.now);
  const [page, failures] = await Promise.all([
    history.list(buildArchiveQuery(query, caller)),
    // The archive also includes deleted runs.
    history.count(
      buildArchiveQuery({ shown: ['Failed'], finishedSince }, caller),
    ),
  ]);
  const rows = page.items.map(record =>
    liveWorkloads.getArchivedSnapshot(record),
  );
  return {
    ...page,
    items: await toItems(rows, await findMatches(rows), page.items),
    counts: { ...counts, failures24h: failures.total },
  };
}

function listReadableReruns(
  { list }: LiveWorkloads,
  { caller, now }: ViewContext,
): WorkloadSnapshot[] {
  return list
    .read(now)
    .newestFirst.flatMap(({ source }) =>
      source.attempt > 1 && caller.readable.includes(source.resource)
        ? source
        : [],
    );
}
