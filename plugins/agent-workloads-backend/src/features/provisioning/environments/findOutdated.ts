import { isDeepStrictEqual } from 'node:util';
import {
  ANNOTATIONS,
  readEnvironmentValue,
  TEMPLATE_VERSION,
  type EnvironmentView,
  type ObjectMeta,
  type OutdatedReason,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getSharedValues } from '../../../core/config/provisioningConfig';
import type { WorkflowTemplate } from '../../../core/domain/argo/types';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import type { ProvisioningServices } from '../services';
import { getData } from '../apply/manifests';
import { listStaleSecrets, readSecretDigests } from '../apply/secretDigests';
import { CatalogTemplates } from '../CatalogTemplates';
import { findOutdatedPipeline } from '../pipelines/findOutdatedPipeline';
import { getPipelineTemplate } from '../pipelines/templateRecord';
import { getEnvironmentTemplate } from './getEnvironmentTemplate';
import { formatValue } from './formatValue';
import { readPlatformRecord } from './readPlatformRecord';
import type { SharedValues } from './separatePlatformValues';

type Context = Pick<ProvisioningServices, 'config' | 'sealer'> & {
  templates: CatalogTemplates;
};
type EnvironmentConfigMap = { metadata: ObjectMeta; data?: unknown };

/** The config doesn't change, and a list compares it with each environment. */
const sharedValues = new WeakMap<SharedValues, Map<string, unknown>>();

function readSharedValue(shared: SharedValues, name: string): unknown {
  const known = sharedValues.get(shared) ?? new Map<string, unknown>();
  sharedValues.set(shared, known);
  if (!known.has(name)) known.set(name, readEnvironmentValue(shared, name));
  return known.get(name);
}

function listChangedValues(
  configMap: EnvironmentConfigMap,
  shared: SharedValues,
): OutdatedReason[] {
  const record = readPlatformRecord(configMap);
  const { agentImage, ...recorded } = record?.values ?? { agentImage: null };
  // An environment keeps this image if the platform has none. Its ConfigMap shows it even without a record.
  if (agentImage !== undefined && shared.agentImage)
    recorded.agentImage = getData(configMap).agent_image ?? null;
  return [
    ...Object.entries(recorded).flatMap(([name, before]): OutdatedReason[] => {
      const after = readSharedValue(shared, name);
      return isDeepStrictEqual(before, after)
        ? []
        : [
            {
              type: 'value',
              name,
              before: formatValue(before),
              after: formatValue(after),
            },
          ];
    }),
    ...(record?.undecided ?? []).map((name): OutdatedReason => ({
      type: 'undecided',
      name,
    })),
  ];
}

/** Reads the software templates of these environments and their pipelines, with one request to the catalog. */
export function readCatalogTemplates(
  services: Pick<ProvisioningServices, 'auth' | 'catalog' | 'logger'>,
  configMaps: readonly { metadata: ObjectMeta }[],
  pipelines: readonly WorkflowTemplate[],
): Promise<CatalogTemplates> {
  return CatalogTemplates.read(services, [
    ...configMaps.map(getEnvironmentTemplate),
    ...pipelines.map(getPipelineTemplate),
  ]);
}

function compareTemplate(
  configMap: EnvironmentConfigMap,
  templates: CatalogTemplates,
): OutdatedReason[] {
  const { annotations = {} } = configMap.metadata;
  const text = annotations[ANNOTATIONS.platformValues];
  const record = readPlatformRecord(configMap);
  const name = getEnvironmentTemplate(configMap);
  if (record && templates.isUnavailable)
    return [{ type: 'template', unchecked: true }];
  // A values file gives an empty record, and the version of the checkout that rendered it.
  const found =
    record && templates.find(name, 'agent-workload:environment:values');
  if (record?.template && !found) return [{ type: 'template', name }];
  // A skeleton from before 0.7.0 may have written today's version, but no record.
  const isCurrent =
    annotations[ANNOTATIONS.templateVersion] ===
      (found?.version ?? TEMPLATE_VERSION) &&
    (text === '{}' || record !== undefined) &&
    readSecretDigests(configMap) !== undefined;
  return isCurrent ? [] : [{ type: 'template' }];
}

/** Why an environment differs from what its template would create today. Reads only its ConfigMap. */
export function listOutdatedReasons(
  context: Context,
  cluster: string,
  configMap: EnvironmentConfigMap,
): OutdatedReason[] {
  const { namespace } = configMap.metadata;
  const { sealer, config } = context;
  return [
    ...compareTemplate(configMap, context.templates),
    ...listChangedValues(configMap, getSharedValues(context, cluster)),
    ...listStaleSecrets(
      { sealer, config: config.provisioning },
      namespace,
      readSecretDigests(configMap) ?? {},
    )
      .filter(({ kept }) => !kept)
      .map(({ name }): OutdatedReason => ({ type: 'secret', name })),
  ];
}

/** What is outdated in an environment, from the caches. Only users who may change it see the platform's values. */
export function findOutdated(
  context: Context,
  store: ClusterStore,
  configMap: EnvironmentConfigMap,
  { withValues }: { withValues: boolean },
): Pick<EnvironmentView, 'outdated' | 'outdatedPipelines'> {
  const { namespace, labels = {} } = configMap.metadata;
  const show = (reasons: OutdatedReason[]) =>
    withValues
      ? reasons
      : reasons.map(({ type, name, unchecked }) => ({ type, name, unchecked }));
  // The template didn't create an environment that is only for approval requests, or that somebody wrote by hand.
  const isFromTemplate =
    labels['app.kubernetes.io/part-of'] === 'agent-workloads' &&
    getData(configMap).bucket;
  const outdated = isFromTemplate
    ? show(listOutdatedReasons(context, store.name, configMap))
    : [];
  const shared = getSharedValues(context, store.name);
  const outdatedPipelines = store.templates
    .list(namespace)
    .map(template => ({
      name: template.metadata.name,
      reasons: show(findOutdatedPipeline(template, shared, context.templates)),
    }))
    .filter(({ reasons }) => reasons.length > 0)
    .sort((a, b) => a.name.localeCompare(b.name, 'en'));
  return {
    ...(outdated.length > 0 && { outdated }),
    ...(outdatedPipelines.length > 0 && { outdatedPipelines }),
  };
}
