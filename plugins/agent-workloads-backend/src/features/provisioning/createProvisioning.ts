import type { ClusterProvisioning } from './AuthorizedProvisioning';
import type { SharedValues } from './buildEnvironmentForm';
import { EnvironmentRemover } from './EnvironmentRemover';
import { Provisioner, type ProvisionerOptions } from './Provisioner';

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
