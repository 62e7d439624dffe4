import { ENVIRONMENT_SERVICES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ProvisioningConfig } from '../../config/provisioningConfig';

const DEFAULTS_IN_FORM = ['allowedHosts', 'proxyUrl', 'noProxy', 'changeImage'];

/** What the environment form can offer in a cluster. */
export function describeSharedServices(
  { sharedServices }: ProvisioningConfig,
  cluster: string,
  { withDefaults }: { withDefaults: boolean },
) {
  const shared = sharedServices.find(each => each.cluster === cluster);
  const values = shared?.values ?? {};
  const defaults = DEFAULTS_IN_FORM.filter(name => values[name]).map(
    name => [name, String(values[name])] as const,
  );
  return {
    sharedServices: ENVIRONMENT_SERVICES.flatMap(({ name, address }) =>
      values[address] ? name : [],
    ),
    offerInstall: shared?.offerInstall ?? true,
    ...(shared?.repository && { hasRepository: true }),
    ...(withDefaults && { environmentDefaults: Object.fromEntries(defaults) }),
  };
}
