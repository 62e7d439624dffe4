import { once } from 'node:events';
import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { KubeApiError, type KubeStatus } from './errors';
import type { KubeHttp } from './KubeHttp';
import { buildResourcePath, type KindInfo } from './kinds';
import { listPages } from './listPages';
import type { ListWatch, WatchEvent } from './WatchLoop';
import { compactForCache } from './compactForCache';

type WatchLine<T> =
  WatchEvent<T> | { type: 'ERROR'; object: KubeStatus & { code?: number } };

/** True if the cache should have this version of the object. */
export type CacheFilter<T> = (object: T, isDeleted: boolean) => boolean;

/** The server ends a watch after this time. It may send nothing before: Kubernetes does not promise bookmarks. */
const WATCH_TIMEOUT_SECONDS = 100;
/** After this time without a line, the connection is lost. */
const IDLE_TIMEOUT_MS = 120_000;

/** For a kind that the backend doesn't read in a namespace. */
export const NO_OBJECTS: ListWatch<never> = {
  list: async () => ({ items: [], resourceVersion: '' }),
  async watch(_version, _onEvent, signal) {
    await once(signal, 'abort');
  },
};

/** Lists and watches a kind in one namespace, or in all. */
export function listWatch<T extends { metadata: ObjectMeta }>(
  http: Pick<KubeHttp, 'request' | 'stream'>,
  kind: KindInfo,
  namespace: string | undefined,
  keep?: CacheFilter<T>,
): ListWatch<T> {
  const path = buildResourcePath(kind, { namespace });
  const selectors = {
    labelSelector: kind.labelSelector,
    fieldSelector: kind.fieldSelector,
  };
  // List items have no apiVersion and kind.
  const named = (item: T): T => ({
    ...compactForCache(item),
    apiVersion: kind.apiVersion,
    kind: kind.kind,
  });
  return {
    keep: keep && (object => keep(object, false)),
    async list(signal) {
      const items: T[] = [];
      let resourceVersion = '';
      const query = {
        ...selectors,
        labelSelector: kind.listLabelSelector ?? kind.labelSelector,
      };
      for await (const page of listPages<T>(http, { path, query, signal })) {
        const kept = page.items.filter(item => keep?.(item, false) ?? true);
        for (const item of kept) items.push(named(item));
        resourceVersion = page.metadata?.resourceVersion ?? '';
      }
      return { items, resourceVersion };
    },
    watch(resourceVersion, onEvent, signal) {
      const query = {
        ...selectors,
        watch: 'true',
        allowWatchBookmarks: 'true',
        timeoutSeconds: String(WATCH_TIMEOUT_SECONDS),
        resourceVersion,
      };
      return http.stream(
        { path, query, signal, idleTimeoutMs: IDLE_TIMEOUT_MS },
        line => {
          const event: WatchLine<T> = JSON.parse(line);
          if (event.type === 'ERROR')
            throw new KubeApiError({
              statusCode: event.object.code ?? 500,
              status: event.object,
            });
          const { type, object } = event;
          if (!keep || type === 'BOOKMARK')
            onEvent({ type, object: compactForCache(object) });
          else if (keep(object, type === 'DELETED'))
            onEvent({ type: 'MODIFIED', object: compactForCache(object) });
          else onEvent({ type: 'DELETED', object });
        },
      );
    },
  };
}
