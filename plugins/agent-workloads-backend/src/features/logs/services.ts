import type { ReadServices } from '../../core/api/read/services';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type LogServices = ReadServices & Pick<CoreServices, 'getArtifactStore'>;
