import type { Workflow } from '../domain/argo/types';
import { translateError } from './errors';
import { buildResourcePath, KINDS } from './kinds';
import type { KubeHttp } from './KubeHttp';

const PAGE_SIZE = '100';

interface Page {
  items: Workflow[];
  metadata: { continue?: string };
}

/** Yields the finished Workflows that started elsewhere, so that a caller never holds all of them. */
export async function* listFinishedWorkflows(
  http: Pick<KubeHttp, 'request'>,
  namespace: string | undefined,
  signal: AbortSignal,
): AsyncIterable<Workflow[]> {
  const kind = KINDS.externalWorkflows;
  // Argo can leave `completed: false` on a Workflow that has ended, so that label can't select them.
  const { labelSelector } = kind;
  let next: string | undefined;
  do {
    const page: Page = await http
      .request<Page>({
        path: buildResourcePath(kind, { namespace }),
        query: { labelSelector, limit: PAGE_SIZE, continue: next },
        signal,
      })
      .catch(error => {
        throw translateError(
          error,
          `listing the Workflows in ${namespace ?? 'all namespaces'}`,
        );
      });
    yield page.items.filter(({ status }) => status?.finishedAt);
    next = page.metadata.continue || undefined;
  } while (next);
}
