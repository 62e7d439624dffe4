import type {
  PipelineView,
  EnvironmentRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useEnvironments } from '../shared/hooks/useEnvironments';
import { toPipelineKey } from '../shared/hooks/useLinks';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { isSameEnvironment } from '../shared/isSameEnvironment';

/** The pipelines that the user can launch, and the key of the one in the URL or else of the only one. A schedule stays in its environment. */
export function usePipelineChoices(
  all: readonly PipelineView[],
  schedule?: EnvironmentRef,
): { pipelines: PipelineView[]; chosen?: string } {
  const [inUrl] = useSearchParam('pipeline');
  const refused = useEnvironments().data?.items.filter(each => !each.mayLaunch);
  const isOffered = (pipeline: PipelineView) =>
    !pipeline.forPrograms &&
    !refused?.some(each => isSameEnvironment(each, pipeline));
  const pipelines = all.filter(
    each =>
      (isOffered(each) || toPipelineKey(each) === inUrl) &&
      (!schedule || isSameEnvironment(schedule, each)),
  );
  const [first, second] = pipelines.map(toPipelineKey);
  return { pipelines, chosen: inUrl ?? (second ? undefined : first) };
}
