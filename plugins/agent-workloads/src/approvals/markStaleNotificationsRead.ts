import type { AgentWorkloadsApi } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Links } from '../shared/hooks/useLinks';

/** Topics of the notifications that ask for a decision. */
const APPROVAL_TOPICS: readonly (string | undefined)[] = [
  'gate-waiting',
  'gate-reminder',
];
const PAGE_SIZE = 100;

/** These pages have a word before the cluster's name. */
const JOB_PAGES = ['schedules', 'cron-workflows', 'templates'];

/** Reduces the URL of any of a run's tabs to the run's base path, and that of a job's page to the job's. */
export function getRunPath(address: string): string {
  const parts = address.split('?', 1).join('').split('/');
  return parts.slice(0, JOB_PAGES.includes(parts[2] ?? '') ? 6 : 5).join('/');
}

/** The notifications of the user. */
export interface Inbox {
  getNotifications(options: { read: boolean }): Promise<{
    notifications: Array<{
      id: string;
      payload: { link?: string; topic?: string };
    }>;
  }>;
  updateNotifications(options: {
    ids: string[];
    read: boolean;
  }): Promise<unknown>;
}

interface InboxDependencies {
  api: Pick<AgentWorkloadsApi, 'listClusters' | 'listWorkloads'>;
  links: Pick<Links, 'workloads' | 'workload'>;
}

/** Marks notifications as read if the user looks at their run, or if their gate does not wait for the user any more. */
export async function markStaleNotificationsRead(
  inbox: Inbox,
  { pathname, ...deps }: InboxDependencies & { pathname: string },
  options: { signal: AbortSignal },
): Promise<number> {
  const { notifications } = await inbox.getNotifications({ read: false });
  const ours = notifications.flatMap(({ id, payload: { link = '', topic } }) =>
    link.startsWith(`${deps.links.workloads()}/`)
      ? [{ id, link, asks: APPROVAL_TOPICS.includes(topic) }]
      : [],
  );
  const isStale = ours.some(({ asks }) => asks)
    ? await loadStaleGateCheck(deps, options)
    : () => false;
  const ids = ours
    .filter(
      ({ link, asks }) =>
        getRunPath(link) === getRunPath(pathname) || (asks && isStale(link)),
    )
    .map(({ id }) => id);
  if (ids.length > 0) await inbox.updateNotifications({ ids, read: true });
  return ids.length;
}

/**
 * Returns a predicate for links to gates that no longer need the user. It is
 * false for unhealthy clusters, whose gates are unknown.
 */
async function loadStaleGateCheck(
  { api, links }: InboxDependencies,
  options: { signal: AbortSignal },
): Promise<(link: string) => boolean> {
  const { items, nextCursor } = await api.listWorkloads(
    { waitingForMe: true, limit: PAGE_SIZE },
    options,
  );
  // Paging would make each page load cost more as the inbox grows. The cleanup can wait until it has shrunk.
  if (nextCursor) return () => false;
  const waiting = new Set<string>();
  for (const run of items)
    for (const { nodeId, waitingForMe } of run.gates)
      if (waitingForMe) waiting.add(`${links.workload(run)} ${nodeId}`);
  const clusters = (
    await api.listClusters({ ...options, summary: true })
  ).filter(
    ({ healthy, problems, writeProblem }) =>
      healthy && !problems && !writeProblem,
  );
  return link => {
    const gate = new URLSearchParams(link.split('?')[1]).get('gate');
    return (
      clusters.some(({ name }) =>
        link.startsWith(`${links.workloads()}/${name}/`),
      ) && !waiting.has(`${getRunPath(link)} ${gate}`)
    );
  };
}
