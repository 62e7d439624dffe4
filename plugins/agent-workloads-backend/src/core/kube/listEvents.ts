import type { KubeEvent } from '../domain/argo/pods/KubeEvent';
import type { EventTarget } from './storedObjects';
import { translateError } from './errors';
import type { KubeHttp } from './KubeHttp';
import { KINDS, buildResourcePath } from './kinds';

type List = (query: Record<string, string | undefined>) => Promise<EventList>;

interface EventList {
  items: KubeEvent[];
  metadata?: { continue?: string; remainingItemCount?: number };
}

const PAGE_SIZE = 500;
/** Of the whole namespace. */
const MAX_EVENTS = 10_000;
/** The API server reads all events of the namespace for each selector, so more selectors cost more than all pages. */
const MAX_SELECTORS = 3;

/**
 * Lists the events about some objects. For a few objects, asks for each of them. Otherwise reads all events of the
 * namespace, page by page. If it has more than 10,000, only the first objects count.
 */
export async function listEvents(
  http: KubeHttp,
  namespace: string,
  about: readonly EventTarget[],
  signal: AbortSignal,
): Promise<KubeEvent[]> {
  const list: List = query =>
    http.request<EventList>({
      path: buildResourcePath(KINDS.events, { namespace }),
      query: { ...query, limit: String(PAGE_SIZE) },
      signal,
    });
  try {
    const events =
      about.length > MAX_SELECTORS
        ? await searchAll(list, createTargetMatcher(about))
        : undefined;
    if (events) return events;
    const first = about.slice(0, MAX_SELECTORS);
    const pages = await Promise.all(
      first.map(target => list({ fieldSelector: toFieldSelector(target) })),
    );
    return pages.flatMap(({ items }) => items);
  } catch (error) {
    throw translateError(error, `reading events in ${namespace}`);
  }
}

/** Undefined if the namespace has too many events. */
async function searchAll(
  list: List,
  isWanted: (event: KubeEvent) => boolean,
): Promise<KubeEvent[] | undefined> {
  const events: KubeEvent[] = [];
  let next: string | undefined;
  for (let read = 0; read < MAX_EVENTS; read += PAGE_SIZE) {
    const { items, metadata = {} } = await list({ continue: next });
    events.push(...items.filter(isWanted));
    next = metadata.continue;
    if (!next) return events;
    const { remainingItemCount = 0 } = metadata;
    if (read + PAGE_SIZE + remainingItemCount > MAX_EVENTS) return undefined;
  }
  return undefined;
}

function toFieldSelector({ kind, name, uid }: EventTarget): string {
  return [
    `involvedObject.kind=${kind}`,
    `involvedObject.name=${name}`,
    ...(uid ? [`involvedObject.uid=${uid}`] : []),
  ].join(',');
}

function createTargetMatcher(targets: readonly EventTarget[]) {
  const uids = new Map(
    targets.map(({ kind, name, uid }) => [`${kind}/${name}`, uid]),
  );
  return ({ involvedObject = {} }: KubeEvent): boolean => {
    const { kind, name, uid } = involvedObject;
    const key = `${kind}/${name}`;
    return uids.has(key) && (uids.get(key) ?? uid) === uid;
  };
}
