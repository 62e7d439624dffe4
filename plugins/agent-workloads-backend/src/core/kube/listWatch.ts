import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasStatus, KubeApiError, type KubeStatus } from './errors';
import type { KubeHttp } from './KubeHttp';
import { buildResourcePath, type KindInfo } from './kinds';
import type { ListWatch, WatchEvent } from './Reflector';
import { compactForCache } from './compactForCache';

interface ListResponse<T> {
  items: T[];
  metadata: { resourceVersion: string; continue?: string };
}

type WatchLine<T> =
  | WatchEvent<T>
  | { type: 'ERROR'; object: KubeStatus & { code?: number } };

const PAGE_SIZE = 500;
/** The server ends a watch after this time. It may send nothing before: Kubernetes does not promise bookmarks. */
const WATCH_TIMEOUT_SECONDS = 100;
/** After this time without a line, the connection is lost. */
const IDLE_TIMEOUT_MS = 120_000;

/** Lists and watches a kind in one namespace, or in all. */
export function listWatch<T extends { metadata: ObjectMeta }>(
  http: Pick<KubeHttp, 'request' | 'stream'>,
  kind: KindInfo,
  namespace: string | undefined,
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
    async list(signal) {
      const items: T[] = [];
      let next: string | undefined;
      let resourceVersion = '';
      do {
        const query = {
          ...selectors,
          limit: String(PAGE_SIZE),
          continue: next,
        };
        const page = await http
          .request<ListResponse<T>>({ path, query, signal })
          .catch(error => {
            throw kind.isNew ? explainOldInstall(error, kind) : error;
          });
        items.push(...page.items.map(named));
        resourceVersion = page.metadata.resourceVersion;
        next = page.metadata.continue || undefined;
      } while (next);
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
          onEvent({ ...event, object: compactForCache(event.object) });
        },
      );
    },
  };
}

/** A new kind needs the CRD and the roles of the current `install/base`. */
function explainOldInstall(error: unknown, { kind }: KindInfo): unknown {
  return hasStatus(error, 403, 404)
    ? new Error(
        `The cluster does not offer the resource ${kind} yet. Ask a cluster administrator to apply install/base again`,
      )
    : error;
}
