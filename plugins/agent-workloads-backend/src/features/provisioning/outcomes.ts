import type {
  ManifestOutcome,
  ManifestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { KubeObject } from '../../core/kube/ClusterObjects';
import { hasSameContent } from './manifests';
import type { tryKubeCall } from './kubeFailures';
import type { ApplyItem } from './ApplyPlan';

/** The result of a write. */
export type WriteResult = 'created' | 'configured' | 'unchanged';

/** Compares an object before and after a write. */
export function classifyWrite(
  before: KubeObject | undefined,
  after: KubeObject,
): WriteResult {
  if (!before) return 'created';
  return hasSameContent(before, after) ? 'unchanged' : 'configured';
}

/** The result for one object, and whether the cluster did not answer. `judge` says if that is part of the result. */
export async function captureOutcome(
  { key }: ApplyItem,
  judge: typeof tryKubeCall,
  write: () => Promise<WriteResult>,
): Promise<{ outcome: ManifestOutcome; unreachable?: true }> {
  const judgement = await judge(write);
  if ('value' in judgement)
    return { outcome: { ...key, outcome: judgement.value } };
  const { unreachable, ...refusal } = judgement.refusal;
  return { outcome: { ...key, outcome: 'failed', ...refusal }, unreachable };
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
