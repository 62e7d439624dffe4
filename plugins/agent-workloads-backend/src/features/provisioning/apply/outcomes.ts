import type {
  ManifestOutcome,
  ManifestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { hasSameContent } from './manifests';
import type { tryKubeCall } from './kubeFailures';
import type { ApplyItem } from './ApplyPlan';

export interface WriteResult {
  outcome: 'created' | 'configured' | 'unchanged';
  message?: string;
}

/** Compares an object before and after a write. */
export function classifyWrite(
  before: KubeObject | undefined,
  after: KubeObject,
): WriteResult {
  if (!before) return { outcome: 'created' };
  return {
    outcome: hasSameContent(before, after) ? 'unchanged' : 'configured',
  };
}

/**
 * The outcome for one object, and whether the cluster was unreachable. `tryCall` decides whether that is returned or
 * thrown.
 */
export async function captureOutcome(
  { key }: ApplyItem,
  tryCall: typeof tryKubeCall,
  write: () => Promise<WriteResult>,
): Promise<{ outcome: ManifestOutcome; unreachable?: true }> {
  const result = await tryCall(write);
  if ('value' in result) return { outcome: { ...key, ...result.value } };
  const { unreachable, ...failure } = result.failure;
  return { outcome: { ...key, outcome: 'failed', ...failure }, unreachable };
}

/** The response to a request. */
export function toManifestResult(objects: ManifestOutcome[]): ManifestResult {
  return {
    complete: objects.every(
      ({ outcome }) => outcome !== 'failed' && outcome !== 'skipped',
    ),
    objects,
  };
}
