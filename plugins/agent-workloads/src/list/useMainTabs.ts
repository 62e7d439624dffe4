import type {
  AgentWorkloadsApi,
  ListJobsQuery,
  ListPipelinesQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useClusters } from '../shared/hooks/useClusters';
import { useLiveQuery, useServerQuery } from '../shared/hooks/useServerQuery';

export const MAIN_TABS = [
  'workloads',
  'approvals',
  'schedules',
  'pipelines',
  'insights',
] as const;
export type MainTab = (typeof MAIN_TABS)[number];

/** What can't be read may exist, and its tab says why it is missing. */
export const mayHaveItems = (list: {
  items: readonly unknown[];
  incomplete?: readonly unknown[];
  nextCursor?: string;
}): boolean =>
  Boolean(list.items.length || list.incomplete?.length || list.nextCursor);

/** CronWorkflows count too. */
export async function mayHaveSchedules(
  api: AgentWorkloadsApi,
  scope: Pick<
    ListJobsQuery,
    'cluster' | 'namespace' | 'pipeline' | 'includeTemplates'
  >,
  options: { signal: AbortSignal },
): Promise<boolean> {
  return mayHaveItems(await api.listJobs({ ...scope, limit: 1 }, options));
}

/** The tabs on which the user can see or create something, and the open one. What failed to load counts as usable. */
export function useMainTabs(open: MainTab): MainTab[] {
  const clusters = useClusters();
  const isReadOnly =
    Boolean(clusters.data?.length) &&
    clusters.data?.every(each => each.readOnly) === true;
  // The connections may have been writable before.
  const decided = useServerQuery(
    ['any decided gate'],
    (api, options) => api.listDecidedGates({}, options).then(mayHaveItems),
    { enabled: isReadOnly },
  );
  const { data, error } = useLiveQuery(['main tabs'], readInventory, {
    poll: 'never',
  });
  const hasGates = isReadOnly
    ? decided.data || decided.error
    : clusters.data || clusters.error;
  const mayCreate =
    data?.mayCreate &&
    clusters.data?.some(each => !each.readOnly || each.newNamespaces?.length);
  const isUsable: Record<MainTab, unknown> = {
    workloads: true,
    approvals: hasGates,
    schedules: data?.hasSchedules ?? error,
    pipelines: mayCreate || (data?.hasPipelines ?? error),
    insights: hasGates,
  };
  return MAIN_TABS.filter(tab => tab === open || isUsable[tab]);
}

async function readInventory(
  api: AgentWorkloadsApi,
  options: { signal: AbortSignal },
): Promise<{
  hasSchedules: boolean;
  hasPipelines: boolean;
  mayCreate?: boolean;
}> {
  const listFirst = (query: ListPipelinesQuery) =>
    api.listPipelines({ ...options, query: { ...query, limit: 1 } });
  const launchable = await listFirst({ mayLaunch: true });
  if (launchable.items.length > 0)
    return { hasSchedules: true, hasPipelines: true };
  const [hasSchedules, pipelines, environments] = await Promise.all([
    mayHaveSchedules(api, { includeTemplates: true }, options),
    listFirst({}),
    api.listEnvironments({ ...options, query: { limit: 1 } }),
  ]);
  return {
    hasSchedules,
    hasPipelines: [launchable, pipelines, environments].some(mayHaveItems),
    mayCreate: environments.mayCreate,
  };
}
