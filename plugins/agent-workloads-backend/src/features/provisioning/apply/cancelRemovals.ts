import {
  ANNOTATIONS,
  ENVIRONMENT_CONFIGMAP,
  type ManifestOutcome,
  type ObjectKey,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterObjects } from '../../../core/kube/ClusterObjects';
import { KINDS, type KindInfo } from '../../../core/kube/kinds';
import { toObjectKey } from './manifests';
import { tryKubeCallAfterWrite } from './kubeFailures';
import type { ApplyItem } from './ApplyPlan';

/** Blocks new workloads while the old ones end. Deleted with the namespace. */
export const REMOVAL_QUOTA = 'agent-workloads-removal';

/** The field manager of the objects that close an environment to launches. */
export const REMOVAL_MANAGER = 'agent-workloads-removal';

/**
 * Applying an environment again cancels an unfinished removal. Deletes the quota first and the annotation last: after a
 * crash in between, the next call still finds it closed.
 */
export async function cancelRemovals(
  objects: ClusterObjects,
  items: readonly ApplyItem[],
  { dryRun }: { dryRun: boolean },
): Promise<ManifestOutcome[]> {
  const outcomes: ManifestOutcome[] = [];
  for (const { key, kind } of items.filter(isEnvironmentConfigMap)) {
    const opened = await tryKubeCallAfterWrite(() =>
      cancelRemoval(objects, kind, key, dryRun),
    );
    outcomes.push(
      ...('failure' in opened
        ? [toCancelFailure(key, opened.failure.message)]
        : opened.value),
    );
  }
  return outcomes;
}

function isEnvironmentConfigMap({ key: { kind, name } }: ApplyItem): boolean {
  return kind === 'ConfigMap' && name === ENVIRONMENT_CONFIGMAP;
}

async function cancelRemoval(
  objects: ClusterObjects,
  kind: KindInfo,
  key: ObjectKey,
  dryRun: boolean,
): Promise<ManifestOutcome[]> {
  const configMap = await objects.read(kind, key);
  if (!configMap?.metadata.annotations?.[ANNOTATIONS.removing]) return [];
  const { namespace } = configMap.metadata;
  const { quotas } = KINDS;
  const quota = await objects.read(quotas, { namespace, name: REMOVAL_QUOTA });
  if (!dryRun) {
    if (quota) await objects.remove(quotas, quota.metadata, quota.metadata.uid);
    await objects.merge(
      kind,
      configMap.metadata,
      { metadata: { annotations: { [ANNOTATIONS.removing]: null } } },
      { fieldManager: REMOVAL_MANAGER },
    );
  }
  return quota ? [{ ...toObjectKey(quota), outcome: 'pruned' }] : [];
}

function toCancelFailure(key: ObjectKey, message: string): ManifestOutcome {
  return {
    ...key,
    outcome: 'failed',
    message: `An unfinished removal closed this environment, and it can't be reopened: ${message}`,
  };
}
