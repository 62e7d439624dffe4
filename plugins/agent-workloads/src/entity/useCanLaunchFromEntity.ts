import type { AnnotatedRef } from './entityAnnotations';
import { canLaunch } from '../shared/canLaunch';
import { useMayLaunch } from '../shared/hooks/useMayLaunch';
import { usePipelines } from '../shared/hooks/usePipelines';

/** Whether the user can launch an entity's pipeline, or in its environment. For other entities: anywhere. */
export function useCanLaunchFromEntity(ref: AnnotatedRef | undefined): boolean {
  const mayLaunch = useMayLaunch(ref);
  const { data, error } = usePipelines(
    { cluster: ref?.cluster, namespace: ref?.namespace, name: ref?.pipeline },
    { enabled: Boolean(ref?.pipeline) },
  );
  // The launch page explains an error.
  if (!mayLaunch || !ref?.pipeline || error) return mayLaunch;
  return data?.items.some(canLaunch) ?? false;
}
