import { WORKFLOW_LABEL } from '../domain/pipeline/network/networkPolicies';
import { translateError } from './errors';
import type { KubeHttp } from './KubeHttp';
import { KINDS, buildResourcePath } from './kinds';

/** Argo shows a step as failed while its pod still runs, so only the pods tell. */
export async function listPodOwners(
  http: Pick<KubeHttp, 'request'>,
  namespace: string,
  workflow?: string,
): Promise<string[]> {
  try {
    const { items } = await http.request<{
      items: Array<{ metadata: { labels?: Record<string, string> } }>;
    }>({
      path: buildResourcePath(KINDS.pods, { namespace }),
      query: {
        labelSelector: WORKFLOW_LABEL + (workflow ? `=${workflow}` : ''),
        fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed',
      },
    });
    return items.flatMap(
      ({ metadata }) => metadata.labels?.[WORKFLOW_LABEL] ?? [],
    );
  } catch (error) {
    throw translateError(error, `listing the pods in ${namespace}`);
  }
}
