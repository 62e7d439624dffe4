import type { StateName } from './namespaceStates';

/** A status, or `gap` for a list that says that it may be incomplete. `ok` is 200 or 201, without a gap. */
export type Answer = 'ok' | 'gap' | 400 | 404 | 409 | 503;
export type NamespaceRule = Record<StateName, Answer>;

/** It works from the archive, or says by itself what it couldn't read. */
const ALWAYS: NamespaceRule = {
  environment: 'ok',
  'environment, not listed yet': 'ok',
  'environment, forbidden': 'ok',
  'selector, not listed yet': 'ok',
  unmanaged: 'ok',
  'connected by name': 'ok',
  'connected by a pattern': 'ok',
  'read-only': 'ok',
  'pattern, not listed yet': 'ok',
  'pattern, watches forbidden': 'ok',
  'without its label': 'ok',
  'without its RoleBinding': 'ok',
  'being deleted': 'ok',
};

const LIST: NamespaceRule = {
  ...ALWAYS,
  'environment, not listed yet': 'gap',
  'environment, forbidden': 'gap',
  'selector, not listed yet': 'gap',
  'pattern, watches forbidden': 'gap',
  'pattern, not listed yet': 'gap',
  'without its RoleBinding': 'gap',
};

/** A run's files and steps depend on its connection. */
const ATTEMPT: NamespaceRule = { ...ALWAYS, 'pattern, not listed yet': 503 };

const CRON_WORKFLOW: NamespaceRule = {
  ...ATTEMPT,
  environment: 404,
  'environment, not listed yet': 404,
  'environment, forbidden': 404,
  'selector, not listed yet': 404,
  unmanaged: 404,
  'without its label': 404,
};

const READ: NamespaceRule = {
  ...ALWAYS,
  'environment, not listed yet': 503,
  'environment, forbidden': 503,
  'selector, not listed yet': 503,
  unmanaged: 404,
  'pattern, not listed yet': 503,
  'pattern, watches forbidden': 503,
  'without its label': 404,
  'without its RoleBinding': 503,
  'being deleted': 503,
};

const WRITE: NamespaceRule = {
  ...READ,
  'environment, not listed yet': 'ok',
  'pattern, watches forbidden': 'ok',
  'being deleted': 409,
};
const WRITE_TO_RUN: NamespaceRule = { ...WRITE, 'read-only': 409 };

const RUN_CRON_WORKFLOW: NamespaceRule = {
  ...WRITE_TO_RUN,
  'pattern, watches forbidden': 503,
  environment: 404,
  'environment, not listed yet': 404,
};

const LAUNCH: NamespaceRule = {
  ...READ,
  unmanaged: 400,
  'read-only': 400,
  'without its label': 400,
  'being deleted': 409,
};

/** Config says that the namespace is no environment, so the answer doesn't wait for any list. */
const onlyEnvironments = (
  rule: NamespaceRule,
  refusal: Answer = 409,
): NamespaceRule => ({
  ...rule,
  'connected by name': refusal,
  'connected by a pattern': refusal,
  'read-only': refusal,
  'pattern, not listed yet': refusal,
  'pattern, watches forbidden': refusal,
  'without its label': refusal,
  'without its RoleBinding': refusal,
  'being deleted': refusal,
});
const READ_ENVIRONMENT = onlyEnvironments(READ);
/** The provisioner has its own account, and works in namespaces that aren't watched yet. */
const PROVISION = onlyEnvironments(ALWAYS);

/** How each operation answers a user with every permission, by the `operationId` in openapi.yaml. */
export const NAMESPACE_RULES: Record<string, NamespaceRule> = {
  listClusters: LIST,
  listEnvironments: {
    ...LIST,
    'pattern, watches forbidden': 'ok',
    'without its RoleBinding': 'ok',
  },
  listPipelines: LIST,
  listPipelineActivity: LIST,
  listEntityWorkloads: LIST,
  listSchedules: LIST,
  listJobs: LIST,
  listCronWorkflows: {
    ...ALWAYS,
    'pattern, not listed yet': 'gap',
    'pattern, watches forbidden': 'gap',
    'without its RoleBinding': 'gap',
  },
  listGatePreviews: ALWAYS,

  getEnvironment: onlyEnvironments(ALWAYS, 404),
  deleteEnvironment: { ...PROVISION, 'selector, not listed yet': 503 },
  prepareEnvironment: PROVISION,
  previewEnvironmentNetwork: PROVISION,
  getEnvironmentTrial: READ_ENVIRONMENT,
  startEnvironmentTrial: READ_ENVIRONMENT,
  planManifests: PROVISION,
  applyManifests: PROVISION,
  readManifestStatus: PROVISION,

  getPipelineForm: PROVISION,
  previewPipelineChange: { ...READ_ENVIRONMENT, unmanaged: 503 },
  deletePipeline: { ...READ_ENVIRONMENT, unmanaged: 503 },
  listPipelineContainers: { ...READ, 'read-only': 404 },
  lintPipeline: { ...READ, unmanaged: 'ok', 'without its label': 'ok' },
  getPolicy: READ_ENVIRONMENT,
  putPolicy: READ_ENVIRONMENT,
  confirmPolicy: READ_ENVIRONMENT,
  tryPolicy: READ_ENVIRONMENT,
  getRules: READ_ENVIRONMENT,
  changeRule: READ_ENVIRONMENT,
  listRuleSuggestions: READ_ENVIRONMENT,
  getOffer: READ_ENVIRONMENT,
  previewRule: READ_ENVIRONMENT,
  takeOffer: READ_ENVIRONMENT,

  createWorkload: LAUNCH,
  getWorkload: ALWAYS,
  deleteWorkload: WRITE,
  previewRunAgain: WRITE_TO_RUN,
  runAgain: {
    ...WRITE_TO_RUN,
    'environment, not listed yet': 503,
    'pattern, watches forbidden': 503,
  },
  previewRetry: WRITE_TO_RUN,
  retryRun: WRITE_TO_RUN,
  stopRun: WRITE_TO_RUN,
  getAttempt: ATTEMPT,
  listEvents: {
    ...ATTEMPT,
    'environment, forbidden': 503,
    'selector, not listed yet': 503,
    'without its RoleBinding': 503,
    'being deleted': 409,
  },
  listArtifacts: ATTEMPT,
  readArtifact: { ...ATTEMPT, 'without its label': 404 },
  listResults: ATTEMPT,
  getProposal: {
    ...onlyEnvironments(ALWAYS, 404),
    'pattern, not listed yet': 503,
  },
  readLog: {
    ...READ,
    'pattern, watches forbidden': 'ok',
    'being deleted': 409,
  },

  getGate: ATTEMPT,
  getAttestation: ATTEMPT,
  decideGate: WRITE_TO_RUN,
  continueActions: WRITE,
  remindApprovers: WRITE,
  requestApproval: onlyEnvironments(LAUNCH),
  getWorkloadApproval: ATTEMPT,
  createBatch: onlyEnvironments(LAUNCH),

  runCronWorkflow: RUN_CRON_WORKFLOW,
  setCronWorkflowSuspension: RUN_CRON_WORKFLOW,
  backfillCronWorkflow: RUN_CRON_WORKFLOW,
  previewCronWorkflowRun: CRON_WORKFLOW,
  listCronWorkflowBackfills: CRON_WORKFLOW,
  stopCronWorkflowBackfill: CRON_WORKFLOW,
  getJob: CRON_WORKFLOW,
  listJobTimes: CRON_WORKFLOW,
  dismissJobFailures: {
    ...CRON_WORKFLOW,
    'read-only': 409,
    'without its RoleBinding': 503,
    'being deleted': 409,
  },
  getCronWorkflow: CRON_WORKFLOW,
  createSchedule: LAUNCH,
  getSchedule: {
    ...ATTEMPT,
    'environment, forbidden': 503,
    'selector, not listed yet': 503,
    unmanaged: 404,
    'without its label': 404,
  },
  changeSchedule: WRITE,
  deleteSchedule: WRITE,
  runSchedule: { ...LAUNCH, unmanaged: 404, 'without its label': 404 },

  // A stop must not wait for the backend to learn what the namespace is.
  createEmergencyStop: {
    ...ALWAYS,
    unmanaged: 400,
    'read-only': 400,
    'without its label': 400,
  },
};

/** The operations whose request names no namespace that exists. The pages show the gaps of `listClusters` above these lists. */
export const WITHOUT_NAMESPACE = [
  'getHealth',
  'getSetup',
  'listSigningKeys',
  'planArgoNamespace',
  'createArgoNamespace',
  'listWorkloads',
  'listWorkloadFilters',
  'listDecidedGates',
  'getGateReport',
  'getInsights',
  'getApproval',
  'withdrawApproval',
  'listPullRequests',
  'refreshPullRequests',
  'listBatches',
  'getBatch',
  'controlBatch',
  'runBatchTargets',
  'remindBatchApprovers',
  'listEmergencyStops',
  'releaseEmergencyStop',
  'listStoppedWorkloads',
  'listHeldApprovals',
  'revokeHeldApprovals',
];
