import type { AgentWorkloadsApi } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Links } from '../shared/hooks/useLinks';

/** Topics of the notifications that ask for a decision. */
const ASKS: readonly (string | undefined)[] = ['gate-waiting', 'gate-reminder'];
const PAGE_SIZE = 100;

/** The address of a run's page, out of the address of any of its tabs. */
export const runPathOf = (address: string): string =>
  address.split('?', 1).join('').split('/').slice(0, 5).join('/');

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

interface Place {
  api: Pick<AgentWorkloadsApi, 'listClusters' | 'listWorkloads'>;
  links: Pick<Links, 'workloads' | 'workload'>;
}

/** Marks notifications as read if the user looks at their run, or if their gate does not wait for the user any more. */
export async function tidyInbox(
  inbox: Inbox,
  { pathname, ...place }: Place & { pathname: string },
  options: { signal: AbortSignal },
): Promise<number> {
  const { notifications } = await inbox.getNotifications({ read: false });
  const ours = notifications.flatMap(({ id, payload: { link = '', topic } }) =>
    link.startsWith(`${place.links.workloads()}/`)
      ? [{ id, link, asks: ASKS.includes(topic) }]
      : [],
  );
  const isOver = ours.some(({ asks }) => asks)
    ? await readGates(place, options)
    : () => false;
  const ids = ours
    .filter(
      ({ link, asks }) =>
        runPathOf(link) === runPathOf(pathname) || (asks && isOver(link)),
    )
    .map(({ id }) => id);
  if (ids.length > 0) await inbox.updateNotifications({ ids, read: true });
  return ids.length;
}

/** Returns a function that tells if the gate of a link does not wait for the user. While a cluster is out of reach, nobody knows. */
async function readGates(
  { api, links }: Place,
  options: { signal: AbortSignal },
): Promise<(link: string) => boolean> {
  const waiting = new Set<string>();
  let cursor: string | undefined;
  do {
    const query = { waitingForMe: true, limit: PAGE_SIZE, cursor };
    const page = await api.listWorkloads(query, options);
    for (const run of page.items)
      for (const { nodeId, waitingForMe } of run.gates)
        if (waitingForMe) waiting.add(`${links.workload(run)} ${nodeId}`);
    cursor = page.nextCursor;
  } while (cursor);
  const clusters = (await api.listClusters(options)).filter(
    ({ healthy, problems, writeProblem }) =>
      healthy && !problems && !writeProblem,
  );
  return link => {
    const gate = new URLSearchParams(link.split('?')[1]).get('gate');
    return (
      clusters.some(({ name }) =>
        link.startsWith(`${links.workloads()}/${name}/`),
      ) && !waiting.has(`${runPathOf(link)} ${gate}`)
    );
  };
}
