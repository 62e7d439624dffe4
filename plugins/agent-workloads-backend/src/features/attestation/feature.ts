import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { AuthorizedAttestations } from './AuthorizedAttestations';
import { addAttestationRoutes } from './router';
import type { Signer } from './Signer';

/** Signs the records of decided gates for auditors. `signer` is undefined if the config has no key. */
export function attestationFeature(signer: Signer | undefined): Feature {
  return createFeature({
    deps: ['artifacts', 'clock'],
    init(services, extensions) {
      const attestations = new AuthorizedAttestations({ ...services, signer });
      extensions.addRoutes((router, helpers) =>
        addAttestationRoutes(router, { ...helpers, attestations }),
      );
    },
  });
}
