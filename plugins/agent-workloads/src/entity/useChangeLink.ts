import type { Entity } from '@backstage/catalog-model';
import { usePipelines } from '../launch/usePipelines';
import { useEnvironments } from '../shared/hooks/useEnvironments';
import { pipelineKey, useLinks } from '../shared/hooks/useLinks';
import { isComponent, refOf } from './entityPlace';

/** The launch page for a change to this component. Undefined if the user can launch no pipeline with a target. */
export function useChangeLink(entity: Entity): string | undefined {
  const links = useLinks();
  const environments = useEnvironments().data?.items ?? [];
  const pipeline = usePipelines()
    .data?.items.filter(each => each.targetParameter && !each.forPrograms)
    .sort((a, b) => a.problems.length - b.problems.length)
    .find(
      ({ cluster, namespace }) =>
        environments.find(
          each => each.cluster === cluster && each.namespace === namespace,
        )?.mayLaunch !== false,
    );
  if (!pipeline || !isComponent(entity)) return undefined;
  return links.launch({
    pipeline: pipelineKey(pipeline),
    [`parameters.${pipeline.targetParameter}`]: refOf(entity),
  });
}
