import type {
  AgentWorkloadsApi,
  ListJobsQuery,
  ListPipelinesQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLiveQuery } from '../shared/hooks/useServerQuery';

export const MAIN_TABS = [
  'workloads',
  'approvals',
  'schedules',
  'batches',
  'pipelines',
  'insights',
] as const;
export type MainTab = (typeof MAIN_TABS)[number];

/** Shown while the others are unknown. They come first, so they stay in place. */
const FIRST_TABS: readonly MainTab[] = ['workloads', 'approvals'];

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
  scope: Pick<ListJobsQuery, 'cluster' | 'namespace' | 'pipeline'>,
  options: { signal: AbortSignal },
): Promise<boolean> {
  return mayHaveItems(await api.listJobs({ ...scope, limit: 1 }, options));
}

/** The tabs on which the user can see or create something, and the open one. */
export function useMainTabs(open: MainTab): MainTab[] {
  const { data, error } = useLiveQuery(['main tabs'], listUsableTabs, {
    isAffectedBy: () => false,
    isFinal: true,
  });
  const usable = data ?? (error ? MAIN_TABS : FIRST_TABS);
  return MAIN_TABS.filter(tab => tab === open || usable.includes(tab));
}

async function listUsableTabs(
  api: AgentWorkloadsApi,
  options: { signal: AbortSignal },
): Promise<MainTab[]> {
  const listFirst = (query: ListPipelinesQuery) =>
    api.listPipelines({ ...options, query: { ...query, limit: 1 } });
  const [launchable, targeted] = await Promise.all([
    listFirst({ mayLaunch: true }),
    listFirst({ mayLaunch: true, hasTarget: true }),
  ]);
  const [schedules, batches, hasInventory] = await Promise.all([
    launchable.items.length > 0 || mayHaveSchedules(api, {}, options),
    targeted.items.length > 0 ||
      api.listBatches({ all: true, limit: 1 }, options).then(mayHaveItems),
    mayHaveItems(launchable) ||
      Promise.all([listFirst({}), api.listEnvironments(options)]).then(
        ([pipelines, environments]) =>
          environments.mayCreate === true ||
          [pipelines, environments].some(mayHaveItems),
      ),
  ]);
  const isUsable: Record<MainTab, boolean> = {
    workloads: true,
    approvals: true,
    schedules,
    batches,
    pipelines: hasInventory,
    insights: true,
  };
  return MAIN_TABS.filter(tab => isUsable[tab]);
}
