import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AnnotatedRef } from './entityAnnotations';
import { useMayLaunch } from '../shared/hooks/useMayLaunch';
import { usePipelines } from '../shared/hooks/usePipelines';
import { isSameEnvironment } from '../shared/isSameEnvironment';

/** A missing permission is one of a pipeline's problems. */
export const canLaunch = ({ forPrograms, problems }: PipelineView): boolean =>
  !forPrograms && problems.length === 0;

/** Whether the user can launch an entity's pipeline, or in its environment. For other entities: anywhere. */
export function useCanLaunchFromEntity(ref: AnnotatedRef | undefined): boolean {
  const mayLaunch = useMayLaunch(ref);
  const { data, error } = usePipelines({ enabled: Boolean(ref?.pipeline) });
  // The launch page explains an error.
  if (!mayLaunch || !ref?.pipeline || error) return mayLaunch;
  return (data?.items ?? []).some(
    each =>
      isSameEnvironment(each, ref) &&
      each.name === ref.pipeline &&
      canLaunch(each),
  );
}
