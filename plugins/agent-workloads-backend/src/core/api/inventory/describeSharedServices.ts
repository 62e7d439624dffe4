import type { ProvisioningConfig } from '../../config/provisioningConfig';

const ADDRESS_BY_SERVICE = {
  s3: 's3Endpoint',
  postgres: 'postgresDsn',
  browserless: 'browserlessUrl',
  litellm: 'litellmUrl',
};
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
    sharedServices: Object.entries(ADDRESS_BY_SERVICE).flatMap(
      ([service, address]) => (values[address] ? service : []),
    ),
    offerInstall: shared?.offerInstall ?? true,
    ...(withDefaults && { environmentDefaults: Object.fromEntries(defaults) }),
  };
}
