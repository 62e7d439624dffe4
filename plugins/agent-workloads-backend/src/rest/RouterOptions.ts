import type {
  AuditorService,
  HttpAuthService,
} from '@backstage/backend-plugin-api';
import type { Router } from 'express';
import type { AuthorizedApprovals } from '../approvals';
import type { AuthorizedArtifacts } from '../artifacts';
import type { AuthorizedAttestations } from '../attestation/AuthorizedAttestations';
import type { AuthorizedEvents } from '../events/AuthorizedEvents';
import type { AuthorizedLogs } from '../logs/AuthorizedLogs';
import type { Reminders } from '../notifications/Reminders';
import type { NamespacePermissions } from '../permissions';
import type { PolicyHealth } from '../policy';
import type { AuthorizedObjections } from '../approvals/AuthorizedObjections';
import type { PastGates } from '../approvals/PastGates';
import type { AuthorizedPolicies } from '../policy/AuthorizedPolicies';
import type {
  AuthorizedEnvironments,
  AuthorizedProvisioning,
  ClusterProvisioning,
} from '../provisioning';
import type { AuthorizedSchedules } from '../schedules/AuthorizedSchedules';
import type { ScheduleControl } from '../schedules/ScheduleControl';
import type { ScheduleRunner } from '../schedules/ScheduleRunner';
import type { Continuations } from '../portalActions/Continuations';
import type { ApprovalAnswers } from '../requests/ApprovalAnswers';
import type { ApprovalRequests } from '../requests/ApprovalRequests';
import type { GateCases } from '../policy/GateCases';
import type { AuthorizedRules } from '../rules/AuthorizedRules';
import type { RuleOffers } from '../rules/RuleOffers';
import type { Setup } from '../setup/Setup';
import type { AuthorizedWorkloads } from '../workloads/AuthorizedWorkloads';
import type { Clusters } from '../inventory/Clusters';
import type { WorkloadControl } from '../workloads/WorkloadControl';
import type { Launcher } from '../workloads/Launcher';
import type { TermsSettings } from '../domain/gate/terms';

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
