import { HmacSealer } from '../../../core/config/integrity/HmacSealer';
import type { Manifest } from '../apply/manifests';
import type { ProvisionerOptions } from '../apply/Provisioner';

/** What a provisioner needs to record its work, without a database. */
export function createRecords(): Pick<
  ProvisionerOptions,
  'sealer' | 'lastManifests'
> {
  const stored = new Map<string, Manifest[]>();
  return {
    sealer: new HmacSealer('only-for-tests-only-for-tests-only'),
    lastManifests: {
      get: async namespace => stored.get(namespace),
      set: async (namespace, manifests) => {
        stored.set(namespace, manifests);
      },
      delete: async namespace => {
        stored.delete(namespace);
      },
    },
  };
}
