import type { RequestServices } from '../requests';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type CleanupServices = RequestServices &
  Pick<
    CoreServices,
    | 'artifactTimeoutMs'
    | 'autoApprovals'
    | 'clusterClients'
    | 'config'
    | 'db'
    | 'defaultsSources'
    | 'findLabeledUsers'
    | 'gateEvaluations'
    | 'lookUpCreator'
    | 'members'
    | 'metrics'
    | 'objections'
    | 'policy'
    | 'policyTimeoutMs'
    | 'relatedWorkloadSources'
    | 'retentionMs'
    | 'trials'
  >;
