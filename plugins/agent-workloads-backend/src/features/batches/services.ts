import type { ControlServices } from '../../core/api/control/services';
import type { LaunchServices } from '../../core/api/launch/services';
import type { ReadServices } from '../../core/api/read/services';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type BatchServices = ControlServices &
  LaunchServices &
  ReadServices &
  Pick<
    CoreServices,
    | 'artifactTimeoutMs'
    | 'audience'
    | 'db'
    | 'getArtifactStore'
    | 'logger'
    | 'retiredPipelines'
    | 'userInfo'
  >;
