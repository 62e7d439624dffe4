import { isDeepStrictEqual } from 'node:util';
import {
  ANNOTATIONS,
  ENVIRONMENT_CONFIGMAP,
  SECRET_SOURCES,
  type ManifestOutcome,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { PLATFORM_MANAGER } from '../../../core/domain/fieldManagers';
import type { Sealer } from '../../../core/domain/workload/seals/Sealer';
import type { ClusterObjects } from '../../../core/kube/ClusterObjects';
import { KINDS } from '../../../core/kube/kinds';
import type { ApplyPlan } from './ApplyPlan';
import type { FilledSecret } from './fillSecret';
import { tryKubeCallAfterWrite } from './kubeFailures';
import type { LastManifests } from './LastManifestStore';
import {
  getManifestNamespace,
  isEnvironmentConfigMap,
  toObjectKey,
  type Manifest,
} from './manifests';
import { digestSecretValues, readSecretDigests } from './secretDigests';
import { SECRETS_MANAGER } from './secretValues';

/** Keeps the manifests of each whole environment in a request. */
export async function recordManifests(
  store: LastManifests,
  { items, author }: ApplyPlan,
): Promise<void> {
  if (author.fieldManager !== PLATFORM_MANAGER) return;
  const manifests = items.map(({ manifest }) => manifest);
  for (const namespace of manifests
    .filter(isEnvironmentConfigMap)
    .map(getManifestNamespace))
    await store.set(
      namespace,
      manifests.filter(each => getManifestNamespace(each) === namespace),
    );
}

/** Records which values the Secrets of a request now have, on their environment's ConfigMap. Returns only a failure. */
export async function recordSecretDigests(
  { objects, sealer }: { objects: ClusterObjects; sealer: Sealer },
  namespace: string,
  filled: ReadonlyMap<Manifest, FilledSecret>,
  isWholeEnvironment: boolean,
): Promise<ManifestOutcome[]> {
  const entries = [...filled].flatMap(
    ([{ metadata }, { values, keptBecause }]) => {
      const source = metadata.annotations?.[ANNOTATIONS.secretSource] ?? '';
      if (
        metadata.namespace !== namespace ||
        !source.startsWith(SECRET_SOURCES.configPrefix)
      )
        return [];
      const { name } = metadata;
      const hmac = digestSecretValues(sealer, { namespace, name }, values);
      return [
        [name, { source, hmac, ...(keptBecause && { kept: true }) }] as const,
      ];
    },
  );
  if (entries.length === 0 && !isWholeEnvironment) return [];
  const at = { namespace, name: ENVIRONMENT_CONFIGMAP };
  const result = await tryKubeCallAfterWrite(async () => {
    const configMap = await objects.read(KINDS.configMaps, at);
    const before = readSecretDigests(configMap);
    // A Secret that is no longer part of the environment would otherwise keep it outdated for good.
    const after = {
      ...(!isWholeEnvironment && before),
      ...Object.fromEntries(entries),
    };
    if (!configMap || isDeepStrictEqual(before, after)) return;
    const annotations = { [ANNOTATIONS.secretDigests]: JSON.stringify(after) };
    await objects.merge(
      KINDS.configMaps,
      at,
      { metadata: { annotations } },
      { fieldManager: SECRETS_MANAGER },
    );
  });
  if ('value' in result) return [];
  const key = toObjectKey({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: at,
  });
  const message = `Can't record the values of its Secrets: ${result.failure.message}`;
  return [{ ...key, outcome: 'failed', message }];
}
