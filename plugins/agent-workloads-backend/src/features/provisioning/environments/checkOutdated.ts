import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import type { ProvisioningServices } from '../services';
import { listStaleSecrets, readSecretDigests } from '../apply/secretDigests';
import { CATALOG_UNAVAILABLE } from '../CatalogTemplates';
import { skippedCheck } from './environmentChecks';
import { findOutdated, readCatalogTemplates } from './findOutdated';

const MAX_LISTED = 5;

const count = (number: number, noun: string) =>
  `${number} ${noun}${number === 1 ? '' : 's'}`;

function listSome(names: readonly string[]): string {
  const more = names.length - MAX_LISTED;
  const listed = names.toSorted().slice(0, MAX_LISTED).join(', ');
  return more > 0 ? `${listed} and ${more} more` : listed;
}

/** The namespaces with a Secret that differed from app-config at their last update, which kept it. */
export function listNamespacesWithKeptSecrets(
  { sealer, config }: Pick<ProvisioningServices, 'config' | 'sealer'>,
  store: ClusterStore,
): string[] {
  return store.environments.list().flatMap(configMap => {
    const { namespace } = configMap.metadata;
    const stale = listStaleSecrets(
      { sealer, config: config.provisioning },
      namespace,
      readSecretDigests(configMap) ?? {},
    );
    return stale.some(({ kept }) => kept) ? namespace : [];
  });
}

/** Counts all outdated environments and pipelines of a cluster. */
export async function checkOutdated(
  services: Pick<
    ProvisioningServices,
    'auth' | 'catalog' | 'config' | 'logger' | 'sealer'
  >,
  store: ClusterStore,
): Promise<SetupLine[]> {
  const configMaps = store.environments.list();
  const templates = await readCatalogTemplates(
    services,
    configMaps,
    store.templates.list(),
  );
  if (templates.isUnavailable)
    return [
      skippedCheck(CATALOG_UNAVAILABLE, 'Outdated environments and pipelines'),
    ];
  const context = { ...services, templates };
  const all = configMaps.map(configMap => ({
    namespace: configMap.metadata.namespace,
    ...findOutdated(context, store, configMap, { withValues: false }),
  }));
  const environments = all.filter(({ outdated }) => outdated).length;
  const pipelines = all.flatMap(
    ({ outdatedPipelines = [] }) => outdatedPipelines,
  ).length;
  if (environments + pipelines === 0) return [];
  const stale = all
    .filter(({ outdated = [] }) =>
      outdated.some(({ type }) => type === 'secret'),
    )
    .map(({ namespace }) => namespace);
  const subjects = [
    environments > 0 && count(environments, 'environment'),
    pipelines > 0 && count(pipelines, 'pipeline'),
  ].filter(Boolean);
  const what = `${subjects.join(' and ')} ${
    environments + pipelines === 1 ? 'is' : 'are'
  } outdated`;
  const advice = 'Select "Update all" under Pipelines';
  return [
    stale.length > 0
      ? {
          what,
          healthy: false,
          reason: `Runs may fail in ${listSome(
            stale,
          )}, because their Secrets no longer match app-config. ${advice}`,
        }
      : {
          what,
          healthy: true,
          warning: true,
          reason: `The template or the platform's values have changed. ${advice}`,
        },
  ];
}
