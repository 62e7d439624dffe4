import {
  isManualEditManager,
  KubeApiError,
  type ClusterObjects,
  type KindInfo,
  type KubeObject,
  type NewObject,
} from '../../../core';
import { toKubeFailure } from './kubeFailures';

interface ApplyOptions {
  fieldManager: string;
  dryRun?: boolean;
  /** Overwrites manual edits. */
  replaceEdits?: boolean;
  /** Other managers whose fields may be overwritten. */
  replaceManagers?: readonly string[];
}

/** Applies with force only if every conflicting field may be overwritten. */
export async function applyObject(
  objects: ClusterObjects,
  kind: KindInfo,
  manifest: NewObject,
  { replaceEdits, replaceManagers = [], ...options }: ApplyOptions,
): Promise<KubeObject> {
  try {
    return await objects.apply(kind, manifest, options);
  } catch (error) {
    if (!(error instanceof KubeApiError)) throw error;
    const { conflicts = [] } = toKubeFailure(error);
    const mayOverwrite = conflicts.every(
      ({ manager }) =>
        replaceManagers.includes(manager) ||
        (replaceEdits && isManualEditManager(manager)),
    );
    if (conflicts.length === 0 || !mayOverwrite) throw error;
    return objects.apply(kind, manifest, { ...options, force: true });
  }
}
