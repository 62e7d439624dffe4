import type { AgentWorkloadsApi } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Links } from '../shared/hooks/useLinks';

/** Topics of the notifications that ask for a decision. */
const APPROVAL_TOPICS = ['gate-waiting', 'gate-reminder'];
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
  getNotifications(options: {
    read: boolean;
    limit: number;
    topic?: string;
  }): Promise<{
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

/** Marks the recent notifications about a run or job as read, because the user looks at its page. */
export async function markViewedNotificationsRead(
  inbox: Inbox,
  pathname: string,
): Promise<number> {
  const { notifications } = await inbox.getNotifications({
    read: false,
    limit: PAGE_SIZE,
  });
  return markRead(
    inbox,
    notifications.filter(
      ({ payload: { link = '' } }) => getRunPath(link) === getRunPath(pathname),
    ),
  );
}

/** Marks notifications as read if their gate does not wait for the user any more. `waiting` runs still do. */
export async function markStaleNotificationsRead(
  inbox: Inbox,
  { waiting, ...deps }: InboxDependencies & { waiting: number },
  options: { signal: AbortSignal },
): Promise<number> {
  // The cleanup can wait until the inbox has shrunk to one page.
  if (waiting > PAGE_SIZE) return 0;
  const pages = await Promise.all(
    APPROVAL_TOPICS.map(topic =>
      inbox.getNotifications({
        read: false,
        topic,
        limit: waiting + PAGE_SIZE,
      }),
    ),
  );
  // An older Backstage ignores the filter.
  const asking = pages.flatMap(({ notifications }, index) =>
    notifications.filter(
      ({ payload: { link, topic } }) =>
        topic === APPROVAL_TOPICS[index] &&
        link?.startsWith(`${deps.links.workloads()}/`),
    ),
  );
  if (asking.length === 0) return 0;
  const isStale = await loadStaleGateCheck(deps, options);
  return markRead(
    inbox,
    asking.filter(({ payload: { link = '' } }) => isStale(link)),
  );
}

async function markRead(
  inbox: Inbox,
  notifications: ReadonlyArray<{ id: string }>,
): Promise<number> {
  const ids = notifications.map(({ id }) => id);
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
