import type { SharedValues } from './buildEnvironmentForm';
import { EnvironmentRemover } from './EnvironmentRemover';
import { Provisioner, type ProvisionerOptions } from './Provisioner';
import type { ClusterObjects, CoreServices } from '../../core';
import { withPipelineInheritance } from './withPipelineInheritance';

/** The provisioning services of one cluster. */
export interface ClusterProvisioning {
  provisioner: Pick<Provisioner, 'plan' | 'apply' | 'status'>;
  remover: Pick<EnvironmentRemover, 'remove'>;
  /** For the checks of environments. */
  objects: ClusterObjects;
  /** What the platform shares with environments. */
  sharedValues: SharedValues;
}

/** Undefined if the cluster has no provisioner account. */
export function findProvisioning(
  services: CoreServices,
  cluster: string,
): ClusterProvisioning | undefined {
  const { connections, clock, logger } = services;
  const config = services.config.provisioning;
  const connection = connections.find(({ store }) => store.name === cluster);
  const objects =
    connection?.provisioner &&
    withPipelineInheritance(services, connection.store, connection.provisioner);
  const shared = config.sharedServices.find(one => one.cluster === cluster);
  return (
    objects &&
    createProvisioning({
      objects,
      clusterTemplates: connection?.store.clusterTemplates,
      config,
      clock,
      sharedValues: shared?.values,
      logger: logger.child({ cluster }),
    })
  );
}

/** The provisioning services of a cluster, which use its provisioner account. */
export function createProvisioning(
  options: ProvisionerOptions & { sharedValues?: SharedValues },
): ClusterProvisioning {
  return {
    provisioner: new Provisioner(options),
    remover: new EnvironmentRemover(options),
    objects: options.objects,
    sharedValues: options.sharedValues ?? {},
  };
}
