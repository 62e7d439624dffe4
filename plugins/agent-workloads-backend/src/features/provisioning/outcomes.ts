import type {
  ManifestOutcome,
  ManifestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { KubeObject } from '../../core/kube/ClusterObjects';
import { sameContent } from './manifests';
import type { judged } from './refusal';
import type { Item } from './work';

/** The result of a write. */
export type Written = 'created' | 'configured' | 'unchanged';

/** Compares an object before and after a write. */
export function writtenOf(
  before: KubeObject | undefined,
  after: KubeObject,
): Written {
  if (!before) return 'created';
  return sameContent(before, after) ? 'unchanged' : 'configured';
}

/** The result for one object, and whether the cluster did not answer. `judge` says if that is part of the result. */
export async function outcomeOf(
  { key }: Item,
  judge: typeof judged,
  write: () => Promise<Written>,
): Promise<{ outcome: ManifestOutcome; unreachable?: true }> {
  const judgement = await judge(write);
  if ('value' in judgement)
    return { outcome: { ...key, outcome: judgement.value } };
  const { unreachable, ...refusal } = judgement.refusal;
  return { outcome: { ...key, outcome: 'failed', ...refusal }, unreachable };
}

/** The response to a request. */
export function resultOf(objects: ManifestOutcome[]): ManifestResult {
  return {
    complete: objects.every(
      ({ outcome }) => outcome !== 'failed' && outcome !== 'skipped',
    ),
    objects,
  };
}
