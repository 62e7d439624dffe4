import type {
  AuditorService,
  HttpAuthService,
} from '@backstage/backend-plugin-api';
import type { Router } from 'express';
import type { AuthorizedApprovals } from '../gates';
import type { AuthorizedArtifacts } from '../artifacts';
import type { AuthorizedAttestations } from '../../../features/attestation/AuthorizedAttestations';
import type { AuthorizedEvents } from '../../../features/logs/AuthorizedEvents';
import type { AuthorizedLogs } from '../../../features/logs/AuthorizedLogs';
import type { Reminders } from '../../../features/notifications/Reminders';
import type { NamespacePermissions } from '../permissions';
import type { PolicyHealth } from '../../policy';
import type { AuthorizedObjections } from '../gates/AuthorizedObjections';
import type { PastGates } from '../gates/PastGates';
import type { AuthorizedPolicies } from '../../../features/policies/AuthorizedPolicies';
import type {
  AuthorizedEnvironments,
  AuthorizedProvisioning,
  ClusterProvisioning,
} from '../../../features/provisioning';
import type { AuthorizedSchedules } from '../../../features/schedules/AuthorizedSchedules';
import type { ScheduleControl } from '../../../features/schedules/ScheduleControl';
import type { ScheduleRunner } from '../../../features/schedules/ScheduleRunner';
import type { Continuations } from '../gates/Continuations';
import type { ApprovalAnswers } from '../../../features/requests/ApprovalAnswers';
import type { ApprovalRequests } from '../../../features/requests/ApprovalRequests';
import type { GateCases } from '../../policy/GateCases';
import type { AuthorizedRules } from '../../../features/policies/AuthorizedRules';
import type { RuleOffers } from '../../../features/policies/RuleOffers';
import type { Setup } from '../../../features/setup/Setup';
import type { AuthorizedWorkloads } from '../workloads/AuthorizedWorkloads';
import type { Clusters } from '../../kube/Clusters';
import type { WorkloadControl } from '../workloads/WorkloadControl';
import type { Launcher } from '../workloads/Launcher';
import type { TermsSettings } from '../../domain/gate/terms';

/** What the routes call. */
export interface RouterOptions {
  httpAuth: Pick<HttpAuthService, 'credentials'>;
  auditor: AuditorService;
  clusters: Clusters;
  namespacePermissions: NamespacePermissions;
  workloads: AuthorizedWorkloads;
  launcher: Launcher;
  control: Pick<WorkloadControl, 'runAgain' | 'stop' | 'delete'>;
  schedules: Pick<AuthorizedSchedules, 'list' | 'get' | 'describe'>;
  scheduleControl: Pick<ScheduleControl, 'create' | 'change' | 'delete'>;
  scheduleRunner: Pick<ScheduleRunner, 'run'>;
  approvals: AuthorizedApprovals;
  objections: Pick<AuthorizedObjections, 'list'>;
  requests: Pick<ApprovalRequests, 'ask' | 'preview'>;
  answers: Pick<ApprovalAnswers, 'waitFor' | 'withdraw' | 'ofWorkload'>;
  continuations: Pick<Continuations, 'continue' | 'mayContinue'>;
  reminders: Pick<Reminders, 'send'>;
  artifacts: AuthorizedArtifacts;
  attestations: Pick<AuthorizedAttestations, 'keys' | 'sign'>;
  logs: Pick<AuthorizedLogs, 'open'>;
  runEvents: Pick<AuthorizedEvents, 'list'>;
  provisioning: Pick<
    AuthorizedProvisioning,
    'plan' | 'apply' | 'status' | 'prepare' | 'remove' | 'namespacesIn'
  >;
  /** By cluster. They know what runs lack. */
  accounts: ReadonlyMap<
    string,
    { provisioning?: Pick<ClusterProvisioning, 'objects'> }
  >;
  environments: Pick<AuthorizedEnvironments, 'get'>;
  pastGates: Pick<PastGates, 'list' | 'report'>;
  policies: Pick<AuthorizedPolicies, 'read' | 'write' | 'try'>;
  rules: Pick<AuthorizedRules, 'read' | 'change'>;
  offers: Pick<RuleOffers, 'offer' | 'take'>;
  cases: Pick<GateCases, 'markOnPage'>;
  policyHealth: Pick<PolicyHealth, 'read'>;
  setup: Pick<Setup, 'report' | 'isHealthy'>;
  settings: TermsSettings;
  /** How long people have at each gate by default. */
  gateSeconds: number;
  /** For tests, which check responses too. */
  validation?: Router;
}
