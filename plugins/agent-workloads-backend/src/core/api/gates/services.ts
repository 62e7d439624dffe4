import type { ArtifactServices } from '../artifacts/services';
import type { ControlServices } from '../control/services';
import type { ViewServices } from '../views/services';
import type { CoreServices } from '../../wiring/createCoreServices';

export type GateServices = ArtifactServices &
  ControlServices &
  ViewServices &
  Pick<
    CoreServices,
    | 'auth'
    | 'catalog'
    | 'configSecrets'
    | 'db'
    | 'gateEvaluations'
    | 'logger'
    | 'members'
    | 'objections'
    | 'retentionMs'
    | 'stops'
  >;
