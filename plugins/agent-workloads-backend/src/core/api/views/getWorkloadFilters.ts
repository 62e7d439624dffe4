import type { WorkloadFilters } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArchivedRunScope } from '../../storage/history/History';
import { toResourceView } from '../permissions/resource';
import { buildArchiveQuery } from './buildArchiveQuery';
import {
  type CallContext,
  VIEW_PERMISSIONS,
  type Caller,
} from '../callers/CallerResolver';
import { collectFilterValues } from '../read/collectFilterValues';
import type { LiveWorkloads } from '../read/LiveWorkloads';
import type { ViewServices } from './services';
import { buildViewContext } from './buildViewContext';

/** The most combinations of cluster, namespace, owner and pipeline that are read for filters. */
const MAX_FILTER_SCOPES = 5_000;
const MAX_FILTER_VALUES = 50_000;

/** The values by which the caller can filter lists. */
export async function getWorkloadFilters(
  context: CallContext<ViewServices>,
  {
    archived,
    ...search
  }: { archived?: boolean; text?: string; limit?: number },
): Promise<WorkloadFilters> {
  const { callers, history, liveWorkloads } = context;
  const view = buildViewContext(
    context,
    await callers.resolve(context.credentials, VIEW_PERMISSIONS),
  );
  const { filter } = buildArchiveQuery({}, view.caller);
  const scopes = archived
    ? await listArchivedScopes(history, filter)
    : listLiveScopes(liveWorkloads.list.read(view.now), view.caller);
  return collectFilterValues(scopes, view.getTitle, search);
}

/** Many namespaces have more combinations than values. Then one scope for each value is enough, but reads the archive three more times. */
async function listArchivedScopes(
  history: ViewServices['history'],
  filter: ReturnType<typeof buildArchiveQuery>['filter'],
): Promise<ArchivedRunScope[]> {
  const scopes = await history.listRunScopes({
    filter,
    limit: MAX_FILTER_SCOPES,
  });
  if (scopes.length < MAX_FILTER_SCOPES) return scopes;
  return history.listScopePerValue({ filter, limit: MAX_FILTER_VALUES });
}

/** The scopes of the live workloads that the caller may read. */
function listLiveScopes(
  { groups }: ReturnType<LiveWorkloads['list']['read']>,
  { readable }: Caller,
): ArchivedRunScope[] {
  return [...groups].flatMap(({ rows }) => {
    const [first] = rows;
    if (!first || !readable.includes(first.source.resource)) return [];
    const pipelines = Array.from(
      rows,
      ({ source }) => source.spec.orchestration.workflowTemplateRef.name,
    );
    const { resource } = first.source;
    return [...new Set(pipelines)].map(pipeline => ({
      ...toResourceView(resource),
      pipeline,
    }));
  });
}
