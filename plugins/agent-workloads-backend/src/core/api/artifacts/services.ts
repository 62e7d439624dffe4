import type { ReadServices } from '../read/services';
import type { CoreServices } from '../../wiring/createCoreServices';

export type ArtifactServices = ReadServices &
  Pick<CoreServices, 'artifactCache' | 'execution' | 'getArtifactStore'>;
