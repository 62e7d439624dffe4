import type { ArtifactServices } from '../../core/api/artifacts/services';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type AttestationServices = ArtifactServices &
  Pick<CoreServices, 'clock' | 'revocations'>;
