import type {
  ClusterObjects,
  KubeObject,
  NewObject,
} from '../../../core/kube/ClusterObjects';
import { KubeApiError } from '../../../core/kube/errors';
import type { KindInfo } from '../../../core/kube/kinds';
import { type FieldConflict, toKubeFailure } from './kubeFailures';

interface ApplyOptions {
  fieldManager: string;
  dryRun?: boolean;
  mayOverwrite(conflict: FieldConflict): boolean;
}

/** Applies with force only if every conflicting field may be overwritten. */
export async function applyObject(
  objects: ClusterObjects,
  kind: KindInfo,
  manifest: NewObject,
  { mayOverwrite, ...options }: ApplyOptions,
): Promise<KubeObject> {
  try {
    return await objects.apply(kind, manifest, options);
  } catch (error) {
    if (!(error instanceof KubeApiError)) throw error;
    const { conflicts = [] } = toKubeFailure(error);
    if (conflicts.length === 0 || !conflicts.every(mayOverwrite)) throw error;
    return objects.apply(kind, manifest, { ...options, force: true });
  }
}
