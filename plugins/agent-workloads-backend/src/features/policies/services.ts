import type { RequestServices } from '../requests';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type PolicyServices = RequestServices &
  Pick<
    CoreServices,
    | 'autoApprovals'
    | 'config'
    | 'db'
    | 'gateEvaluations'
    | 'notifications'
    | 'objections'
    | 'openRegoEngine'
    | 'orphanedPolicies'
    | 'policy'
    | 'policyChanges'
    | 'policyHolds'
    | 'scheduler'
  >;
