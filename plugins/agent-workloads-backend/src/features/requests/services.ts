import type { ArtifactServices } from '../../core/api/artifacts/services';
import type { ControlServices } from '../../core/api/control/services';
import type { ViewServices } from '../../core/api/views/services';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type RequestServices = ArtifactServices &
  ControlServices &
  ViewServices &
  Pick<
    CoreServices,
    | 'actionsRegistry'
    | 'approvalsConfig'
    | 'auditor'
    | 'auth'
    | 'logger'
    | 'portalUrl'
    | 'sealer'
    | 'stops'
  >;
