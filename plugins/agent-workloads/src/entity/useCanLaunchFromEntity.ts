import type { AnnotatedRef } from './entityAnnotations';
import { canLaunch } from '../shared/canLaunch';
import { useMayLaunch } from '../shared/hooks/useMayLaunch';
import { usePipelines } from '../shared/hooks/usePipelines';
import { isSameEnvironment } from '../shared/isSameEnvironment';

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
