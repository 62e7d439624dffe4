import { NotImplementedError } from '@backstage/errors';
import { assertNotConnected } from '../../core/kube/namespaces/requireNamespace';
import {
  type LastManifests,
  LastManifestStore,
} from './apply/LastManifestStore';
import type { SharedValues } from './environments/separatePlatformValues';
import { EnvironmentRemover } from './environments/EnvironmentRemover';
import { Provisioner, type ProvisionerOptions } from './apply/Provisioner';
import type { ClusterObjects } from '../../core/kube/ClusterObjects';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { ProvisioningServices } from './services';
import { withPipelineInheritance } from './pipelines/withPipelineInheritance';

/** The provisioning services of one cluster. */
export interface ClusterProvisioning {
  provisioner: Pick<Provisioner, 'plan' | 'apply' | 'status'>;
  remover: Pick<EnvironmentRemover, 'remove'>;
  /** For the checks of environments. */
  objects: ClusterObjects;
  /** What the platform shares with environments. */
  sharedValues: SharedValues;
  lastManifests: LastManifests;
}

/** Every operation gets the provisioner here, so that none can use it in a connected namespace. */
export function getProvisioning(
  context: CallContext<ProvisioningServices>,
  cluster: string,
  targets: ReadonlyArray<{ namespace: string }>,
): ClusterProvisioning {
  const store = getClusterOrThrow(context.clusters, cluster);
  for (const { namespace } of targets) assertNotConnected(store, namespace);
  const provisioning = findProvisioning(context, cluster);
  if (!provisioning)
    throw new NotImplementedError(
      `Can't create environments in cluster "${cluster}", because it has no provisioner. Set agentWorkloads.clusters[].provisioner in app-config`,
    );
  return provisioning;
}

/** Undefined if the cluster has no provisioner account. */
export function findProvisioning(
  services: ProvisioningServices,
  cluster: string,
): ClusterProvisioning | undefined {
  const { clusterClients, clock, logger } = services;
  const config = services.config.provisioning;
  const client = clusterClients.find(({ store }) => store.name === cluster);
  const objects =
    client?.provisioner &&
    withPipelineInheritance(services, client.store, client.provisioner);
  const shared = config.sharedServices.find(one => one.cluster === cluster);
  return (
    objects &&
    createProvisioning({
      objects,
      clusterTemplates: client?.store.clusterTemplates,
      config,
      clock,
      sealer: services.sealer,
      lastManifests: new LastManifestStore(services.db, client.store),
      sharedValues: shared?.values,
      logger: logger.child({ cluster }),
    })
  );
}

/** The provisioning services of a cluster, which use its provisioner account. */
export function createProvisioning(
  options: ProvisionerOptions,
): ClusterProvisioning {
  return {
    provisioner: new Provisioner(options),
    remover: new EnvironmentRemover(options),
    objects: options.objects,
    sharedValues: options.sharedValues ?? {},
    lastManifests: options.lastManifests,
  };
}
