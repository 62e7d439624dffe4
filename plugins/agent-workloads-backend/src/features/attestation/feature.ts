import { AuthorizedAttestations } from './AuthorizedAttestations';
import { addAttestationRoutes } from './router';
import type { Signer } from './Signer';
import type { CoreServices, ExtensionRegistry } from '../../core';

/** Signs the records of decided gates for auditors. `signer` is undefined if the config has no key. */
export function initAttestation(
  services: CoreServices,
  extensions: ExtensionRegistry,
  signer: Signer | undefined,
): void {
  const attestations = new AuthorizedAttestations({ ...services, signer });
  extensions.addRoutes((router, helpers) =>
    addAttestationRoutes(router, { ...helpers, attestations }),
  );
}
