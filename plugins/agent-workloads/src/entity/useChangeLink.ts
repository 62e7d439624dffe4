import type { Entity } from '@backstage/catalog-model';
import type {
  AgentWorkloadsApi,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toPipelineKey, useLinks } from '../shared/hooks/useLinks';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import { newIdempotencyKey } from '../shared/idempotencyKey';
import { isComponent, toEntityRef } from './entityAnnotations';

/** Limits the dry runs for one page view. */
const MAX_CANDIDATES = 10;

/** The launch page for a change to this component. Undefined if the user can launch no pipeline with a target. */
export function useChangeLink(entity: Entity): string | undefined {
  const links = useLinks();
  const ref = toEntityRef(entity);
  const { data: pipeline } = useServerQuery(
    ['change pipeline', ref],
    async api => (await findPipeline(api, ref)) ?? null,
    { enabled: isComponent(entity) },
  );
  if (!pipeline) return undefined;
  return links.launch({
    pipeline: toPipelineKey(pipeline),
    [`parameters.${pipeline.targetParameter}`]: ref,
  });
}

/** Each environment allows other repositories, so dry runs choose among several pipelines. */
async function findPipeline(
  api: AgentWorkloadsApi,
  ref: string,
): Promise<PipelineView | undefined> {
  const { items: candidates } = await api.listPipelines({
    query: { hasTarget: true, mayLaunch: true, limit: MAX_CANDIDATES },
  });
  if (candidates.length < 2) return candidates[0];
  const problemCounts = await Promise.all(
    candidates.map(({ cluster, namespace, name, kind, targetParameter = '' }) =>
      api
        .previewLaunch(
          {
            cluster,
            namespace,
            pipeline: { name, kind },
            objective: ref,
            parameters: { [targetParameter]: ref },
          },
          { idempotencyKey: newIdempotencyKey() },
        )
        // A required parameter is missing only until the user fills in the form.
        .then(
          ({ problems }) =>
            problems.filter(
              ({ field = '' }) =>
                !field.includes('parameters.') ||
                field.endsWith(`.${targetParameter}`),
            ).length,
        )
        .catch(() => Infinity),
    ),
  );
  return candidates[problemCounts.indexOf(Math.min(...problemCounts))];
}
