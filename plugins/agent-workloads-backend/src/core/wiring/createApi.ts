import type {
  AuditorService,
  AuthService,
  HttpAuthService,
  LoggerService,
  PermissionsRegistryService,
  PermissionsService,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import type { ActionsRegistryService } from '@backstage/backend-plugin-api/alpha';
import type { EventsService } from '@backstage/plugin-events-node';
import type { NotificationService } from '@backstage/plugin-notifications-node';
import type { SignalsService } from '@backstage/plugin-signals-node';
import type { Router } from 'express';
import type { Knex } from 'knex';
import { registerActions } from '../../features/mcp/registerActions';
import { registerApprovalActions } from '../../features/requests/registerApprovalActions';
import { AuthorizedApprovals } from '../api/gates';
import { AuthorizedObjections } from '../api/gates/AuthorizedObjections';
import type { Members } from '../api/gates/Members';
import { ObjectionStore } from '../storage/ObjectionStore';
import { PastGates } from '../api/gates/PastGates';
import { AuthorizedArtifacts, type ArtifactStores } from '../api/artifacts';
import { AuthorizedAttestations } from '../../features/attestation/AuthorizedAttestations';
import type { Signer } from '../../features/attestation/Signer';
import type { ApprovalsConfig } from '../config/approvalsConfig';
import type { Clock } from '../runtime/Clock';
import type { TermsSettings } from '../domain/gate/terms';
import { AuthorizedEvents } from '../../features/logs/AuthorizedEvents';
import type { History } from '../storage/history/History';
import type { Sealer } from '../domain/seals/Sealer';
import type { Clusters } from '../kube/Clusters';
import { InventoryEvents } from '../api/inventory/InventoryEvents';
import { AuthorizedLogs } from '../../features/logs/AuthorizedLogs';
import type { Cluster } from './openCluster';
import { EnvironmentNotices } from '../../features/provisioning/EnvironmentNotices';
import { NoticeLog } from '../../features/notifications/NoticeLog';
import { Reminders } from '../../features/notifications/Reminders';
import { createPermissions } from '../api/permissions';
import { rememberReads } from '../api/permissions/rememberReads';
import type { WorkloadRef } from '../api/permissions/resource';
import type { PolicyHealth } from '../policy';
import {
  AuthorizedPolicies,
  type PolicyOptions,
} from '../../features/policies/AuthorizedPolicies';
import { ActionRunner } from '../execution/ActionRunner';
import { Continuations } from '../api/gates/Continuations';
import { isOpenGate } from '../api/gates/isOpenGate';
import type { Portal } from '../execution/Portal';
import { SignIns } from '../execution/SignIns';
import {
  AuthorizedEnvironments,
  AuthorizedProvisioning,
} from '../../features/provisioning';
import { ApprovalAnswers } from '../../features/requests/ApprovalAnswers';
import { ApprovalRequests } from '../../features/requests/ApprovalRequests';
import { Webhooks } from '../../features/requests/Webhooks';
import { createRouter } from '../api/rest/createRouter';
import { AuthorizedRules } from '../../features/policies/AuthorizedRules';
import { RuleDigests } from '../../features/policies/RuleDigests';
import { RuleOffers } from '../../features/policies/RuleOffers';
import { RulePasses } from '../../features/policies/RulePasses';
import { RuleRequests } from '../../features/policies/RuleRequests';
import { AuthorizedSchedules } from '../../features/schedules/AuthorizedSchedules';
import { ScheduleControl } from '../../features/schedules/ScheduleControl';
import { ScheduleRunner } from '../../features/schedules/ScheduleRunner';
import { Setup } from '../../features/setup/Setup';
import type { AbsentApprovers } from '../api/workloads/AbsentApprovers';
import { Attempts } from '../api/workloads/Attempts';
import { AuthorizedWorkloads } from '../api/workloads/AuthorizedWorkloads';
import { Callers } from '../api/workloads/Callers';
import { Launcher } from '../api/workloads/Launcher';
import { LiveWorkloads } from '../api/workloads/LiveWorkloads';
import { loadResources } from '../api/workloads/loadResources';
import { WorkloadControl } from '../api/workloads/WorkloadControl';
import { Audience } from '../api/workloads/Audience';
import { WorkloadSignals } from '../api/workloads/WorkloadSignals';

export interface ApiOptions {
  clusters: ReadonlyArray<Pick<Cluster, 'store' | 'provisioning' | 'ask'>>;
  /** Keys in the config that the portal does not know. */
  unknownKeys?: readonly string[];
  history: History;
  sealer: Sealer;
  /** Signs records for auditors. Undefined if the config has no key. */
  signer?: Signer;
  artifactStores: Pick<ArtifactStores, 'of' | 'secretsOf'>;
  /** Values that no log may show. */
  secrets: readonly string[];
  /** The plugin's database. */
  db: Knex;
  portal: Portal;
  approvalsConfig: ApprovalsConfig;
  /** The address of the pages. */
  portalUrl: string;
  policyHealth: Pick<PolicyHealth, 'read'>;
  policies: Pick<
    PolicyOptions,
    'cases' | 'changes' | 'leftOvers' | 'rego' | 'platform'
  >;
  members: Pick<Members, 'groupsOf' | 'usersBehind' | 'namesOf'>;
  notifications: NotificationService;
  absentApprovers: AbsentApprovers;
  settings: TermsSettings & { timeZone?: string };
  /** How long people have at each gate by default. */
  gateSeconds: number;
  clock: Clock;
  httpAuth: HttpAuthService;
  auth: AuthService;
  userInfo: UserInfoService;
  permissions: PermissionsService;
  permissionsRegistry: PermissionsRegistryService;
  auditor: AuditorService;
  actionsRegistry: ActionsRegistryService;
  signals: SignalsService;
  events: EventsService;
  logger: LoggerService;
  validation?: Router;
}

/** The parts of the backend that serve people: the routes, the notifications about changes, and what follows decisions. */
export interface Api {
  router: Router;
  answers: Pick<ApprovalAnswers, 'stop'>;
  signals: WorkloadSignals;
  inventory: InventoryEvents;
  webhooks: Webhooks;
  actionRunner: ActionRunner;
  digests: RuleDigests;
}

/** Puts the services behind the routes together. The type of each says what it needs of the rest. */
export function createApi(options: ApiOptions): Api {
  const { artifactStores, clock, history } = options;
  const clusters: Clusters = new Map(
    options.clusters.map(({ store }) => [store.name, store]),
  );
  const live = new LiveWorkloads({ ...options, clusters });
  const remembered = rememberReads(options);
  const { permissions, namespacePermissions } = createPermissions({
    ...options,
    ...remembered,
    clusters,
    loadWorkloads: refs => loadResources(refs, { live, history }),
  });
  const basis = {
    ...options,
    ...remembered,
    clusters,
    live,
    permissions,
    namespacePermissions,
    callers: new Callers({ ...options, ...remembered, permissions }),
    attempts: new Attempts(options),
    audience: new Audience(clock),
    signIns: new SignIns(clock),
    storeOf({ cluster, namespace }: WorkloadRef) {
      const store = clusters.get(cluster);
      return store && artifactStores.of(store, namespace);
    },
    async secretsOf({ cluster, namespace }: WorkloadRef) {
      const store = clusters.get(cluster);
      const own = store ? await artifactStores.secretsOf(store, namespace) : [];
      return [...options.secrets, ...own];
    },
  };
  const places = {
    clusters: new Map(
      options.clusters.map(cluster => [cluster.store.name, cluster]),
    ),
    namespacePermissions,
  };
  const workloads = new AuthorizedWorkloads(basis);
  const artifacts = new AuthorizedArtifacts({ ...basis, workloads });
  const services = {
    ...basis,
    workloads,
    artifacts,
    requests: new ApprovalRequests(basis),
    answers: new ApprovalAnswers({ ...basis, workloads, artifacts }),
    accounts: places.clusters,
    launcher: new Launcher({ ...basis, accounts: places.clusters }),
    provisioning: new AuthorizedProvisioning({
      ...places,
      notices: new EnvironmentNotices(basis),
    }),
    environments: new AuthorizedEnvironments(places),
  };
  registerActions(services);
  registerApprovalActions(services);
  const forPolicies = {
    ...services,
    ...options.policies,
    passes: new RulePasses(options.db),
  };
  const forRules = {
    ...forPolicies,
    policies: new AuthorizedPolicies(forPolicies),
    governors: options.approvalsConfig.governors,
  };
  const ruleRequests = new RuleRequests(forRules);
  ruleRequests.register();
  const router = createRouter({
    ...services,
    control: new WorkloadControl(basis),
    schedules: new AuthorizedSchedules(basis),
    scheduleRunner: new ScheduleRunner(basis),
    scheduleControl: new ScheduleControl(basis),
    attestations: new AuthorizedAttestations({
      ...services,
      signer: options.signer,
    }),
    approvals: new AuthorizedApprovals(services),
    objections: new AuthorizedObjections({
      ...services,
      objections: new ObjectionStore(options.db),
    }),
    continuations: new Continuations(basis),
    reminders: new Reminders({ ...basis, log: new NoticeLog(options.db) }),
    pastGates: new PastGates(basis),
    policies: forRules.policies,
    cases: forRules.cases,
    rules: new AuthorizedRules(forRules),
    offers: new RuleOffers({ ...forRules, ruleRequests }),
    setup: new Setup({ unknownKeys: [], ...options }),
    logs: new AuthorizedLogs(services),
    runEvents: new AuthorizedEvents(services),
  });
  return {
    router,
    answers: services.answers,
    signals: new WorkloadSignals(basis),
    inventory: new InventoryEvents(basis),
    webhooks: new Webhooks(services),
    digests: new RuleDigests(forRules),
    actionRunner: new ActionRunner({
      ...basis,
      withoutPeople: options.approvalsConfig.withoutPeople,
      isOpen: place => isOpenGate(live, place),
    }),
  };
}
