// Everything that features may use. The core itself never imports this file.
export {
  type PendingStart,
  type StartHold,
  type StartLimit,
  type WakeWorkloads,
  NotAdmittedError,
  assertAdmitted,
} from './admission/admission';
export type { StartLimits } from './admission/admit';
export {
  getReadableAttempt,
  getRunFiles,
  readRunFiles,
  type AttemptRef,
  type ReadOptions,
  type ReadContext,
} from './api/artifacts/readArtifacts';
export {
  type GateValues,
  showGateValues,
} from './api/artifacts/showGateValues';
export type { GateRef } from './api/gates/decideGate';
export { GroupMembership } from './api/gates/GroupMembership';
export { getViewerPermissions } from './api/gates/viewer';
export {
  listEnvironments,
  toEnvironmentView,
} from './api/inventory/Environments';
export {
  findClusterProblem,
  findNamespaceGaps,
  listVisibleNamespaces,
} from './api/inventory/cacheGaps';
export type { PipelineCaller } from './api/inventory/findPipelines';
export { summarizeGaps } from './api/inventory/patternGaps';
export { hasAllWords, toSearchWords } from './domain/searchWords';
export { assertNotConnected } from './api/inventory/assertNotConnected';
export { computeConnectionTerms } from './api/inventory/toConnectedPipelineView';
export {
  authorizePipelineEditor,
  toPipelineEditor,
} from './api/inventory/authorizePipelineEditor';
export { findPipelineOwner } from './api/inventory/findPipelineOwner';
export { readParameterTypes } from './api/inventory/readParameterTypes';
export {
  getAttemptMask,
  getLogMask,
  isOutsideEnvironment,
  createRunMask,
} from './api/masking/createRunMask';
export {
  CONTENT_PERMISSIONS,
  type ContentAccess,
  getDisclosure,
} from './api/masking/disclosure';
export { keepHiddenValues, maskSpec } from './api/masking/maskParameters';
export { redactEvent } from './api/masking/redactViews';
export { redactText } from './domain/run/masking/redactText';
export {
  type AllowedNamespaces,
  type NamespacePermission,
  assertNamespacesAllowed,
} from './api/permissions/NamespacePermissions';
export type { AllowedWorkloads } from './api/permissions/WorkloadPermissions';
export type { NamespaceRef } from './api/permissions/namespaceResource';
export {
  type WorkloadRef,
  type WorkloadResource,
  toResourceRef,
} from './api/permissions/resource';
export { DownloadLimiter } from './api/rest/DownloadLimiter';
export type { HttpCaller, RouteHelpers } from './api/rest/handlers';
export {
  getValidatedQuery,
  parseAttemptParams,
  parseObjectRefParams,
  parseWorkloadParams,
} from './api/rest/requestParams';
export { findRevocation, type Revocation } from './api/gates/findRevocation';
export { BODY_LIMIT } from './api/rest/validation';
export type { AttemptSnapshot } from './api/workloads/AttemptReader';
export {
  type CallOptions,
  type Caller,
  type CallerWith,
  type Person,
  VIEW_PERMISSIONS,
  assertInteractive,
  assertPerson,
} from './api/workloads/CallerResolver';
export {
  runWorkloadAgain,
  stopWorkload,
  revokeApprovals,
  withdrawWorkload,
  authorizeRunAgain,
} from './api/workloads/controlWorkload';
export { describeGateStep } from './api/workloads/describeGateStep';
export {
  launchWorkload,
  type LaunchedWorkload,
} from './api/workloads/launchWorkload';
export {
  describeLaunched,
  getWorkload,
  loadAttempt,
} from './api/workloads/readWorkloads';
export type { LiveWorkload } from './api/workloads/LiveWorkloads';
export {
  toArchivedResource,
  type WorkloadSnapshot,
} from './api/workloads/WorkloadSnapshot';
export {
  computeLaunchId,
  generateWorkloadName,
} from './api/workloads/buildLaunchSpec';
export type { PipelineTitleLookup } from './api/workloads/collectFilterValues';
export { assertLauncher } from './api/workloads/assertLauncher';
export { createWorkload } from './api/workloads/createWorkload';
export { hasClaim } from './api/workloads/hasClaim';
export { LAST_RUNS, mergeLastRuns } from './api/workloads/listPipelineActivity';
export { maskRunParameters } from './api/workloads/showParameters';
export { paginateRows } from './api/workloads/paginateRows';
export {
  type PreparedLaunch,
  assertNotBeingRemoved,
  prepareLaunch,
} from './api/workloads/prepareLaunch';
export { queryLiveWorkloads } from './api/workloads/queryLiveWorkloads';
export { recordLaunchKey } from './api/workloads/recordLaunchKey';
export { isSuperseded } from './domain/gate/revision';
export { toDecisionView } from './api/workloads/toGateView';
export {
  assertNoProblems,
  validateRunStart,
} from './api/workloads/validateRunStart';
export {
  toWorkloadSummary,
  truncateObjective,
} from './api/workloads/workloadViews';
export type { ApprovalsConfig } from './config/approvalsConfig';
export { PLUGIN_SOURCES_KEY } from './config/configValues';
export { readKey } from './config/integrity/loadKey';
export type { ProvisioningConfig } from './config/provisioningConfig';
export type { SigningConfig } from './config/readConfig';
export { listReadsUserWarnings } from './domain/actions/actionDescriptors';
export {
  type ActionRecord,
  type GateActions,
  describeEarlyActions,
  findCurrentAction,
  hasQueuedApprovedActions,
  listStartedEarlyActions,
  toPortalResult,
  canRunWithoutPeople,
  POLICY_ACTOR,
} from './domain/actions/actionRecords';
export { type Proposal, parseProposal } from './domain/contract/proposal';
export { getProposalError } from './domain/workload/gates/invalidProposal';
export {
  findBlockerOtherThanLock,
  findLastingBlocker,
} from './domain/workload/blockedStep';
export { RESULT_ARTIFACT, type StepReport } from './domain/contract/result';
export { canonicalJson, computeDigest, sha256Hex } from './domain/digest';
export { parseJson } from './domain/parseJson';
export { matchesGlob } from './domain/matchesGlob';
export { findReachable } from './domain/findReachable';
export {
  getActionVerdict,
  listVerdictReasons,
} from './domain/rules/actionVerdicts';
export { serializeApprovedFile } from './domain/gate/buildApprovedFiles';
export {
  toLocalTime,
  toProposalInput,
} from './domain/workload/gates/buildPolicyInput';
export { listManualReviewReasons } from './domain/gate/listManualReviewReasons';
export { findActiveClaim } from './domain/gate/claim';
export {
  type FinalVerdict,
  computeFinalVerdict,
} from './domain/gate/computeFinalVerdict';
export {
  getCurrentApprovers,
  getCurrentDeadline,
  isOverdue,
} from './domain/gate/deadlines';
export {
  type Dossier,
  buildDossier,
  listActionsToRun,
} from './domain/gate/dossier';
export {
  describeDeniedProposal,
  getEffectiveVotes,
  listPendingApprovers,
} from './domain/gate/evaluateGate';
export {
  type Evidence,
  buildEvidence,
  computeEvidenceDigest,
  listUpstreamNodes,
  DIGEST_VERSIONS,
  applyDigestVersion,
} from './domain/gate/evidence';
export {
  type TermsSettings,
  computeEffectiveTerms,
} from './domain/workload/gates/terms';
export { findQuorumWarning } from './domain/gate/quorumWarnings';
export { listOutdatedApprovals } from './domain/gate/seenVerdicts';
export {
  type ApprovalFloor,
  readPipelineApproval,
} from './domain/pipeline/floor';
export {
  IGNORED_ERROR_CODE,
  STRICT_ERRORS_RULE,
  dedupeErrors,
  getErrorPlace,
  isPolicyError,
} from './domain/rules/policyErrors';
export {
  type RecordedResolution,
  getSuppliedAnswers,
  parseNodeMessage,
  describeGateEnd,
} from './domain/gate/resolution';
export { readSelection } from './domain/gate/selection';
export {
  UNCONFIRMED_POLICY_CODE,
  type UpgradeFinding,
  hideGates,
  summarizeFindings,
} from './domain/gate/unconfirmedPolicy';
export { haveSameProposal, listGateNodes } from './domain/gate/unopenedGates';
export {
  type Budget,
  combineBudgets,
  loosensBudget,
  readBudget,
} from './domain/pipeline/budget';
export {
  findTemplateEntries,
  listMatchingEntries,
  type TemplateEntry,
  type TemplateName,
} from './domain/pipeline/connected/listedTemplates';
export {
  findLauncherDenial,
  isUserOrGroup,
  listLaunchers,
} from './domain/pipeline/connected/launchers';
export { findRiskyParameters } from './domain/pipeline/connected/findRiskyParameters';
export {
  checkConnectedParameters,
  checkConnectedSpec,
  checkConnectedTemplate,
} from './domain/pipeline/connected/preflightConnected';
export {
  listSettableUndeclared,
  listTemplateParameters,
} from './domain/pipeline/connected/templateParameters';
export { listTaskDependencies } from './domain/argo/templates/depends';
export {
  type IsolationProof,
  type NetworkSettings,
  computeRulesDigest,
  findIsolationProblem,
  listInternetGaps,
  readNetworkSettings,
} from './domain/pipeline/network/isolation';
export {
  type NetworkPolicy,
  type EgressRule,
  type PodLabels,
  listEgressPolicies,
} from './domain/pipeline/network/networkPolicies';
export { findLocalS3Service } from './domain/pipeline/findLocalS3Service';
export type { WorkloadIdentity } from './api/gates/withReplacement';
export { previewNewerRuns } from './api/gates/listNewerRuns';
export { showParameterChanges } from './api/workloads/showParameters';
export { hasChangedAfterApproval } from './domain/gate/gateStates';
export { computeNextValues } from './api/workloads/nextValues';
export type { Lineage } from './domain/workload/lineage';
export { readAuthors, listAttemptAuthors } from './domain/gate/authors';
export {
  findPipelineManager,
  isPartOfEnvironment,
  listPipelineEditors,
  listPipelineManagers,
} from './domain/pipeline/findPipelineManager';
export {
  HANDED_OVER_ANNOTATION,
  isHandedOver,
  isHandover,
} from './domain/pipeline/handover';
export {
  isOnlyAuthor,
  isPipelineAuthor,
  listEditableManagers,
  mayEditPipeline,
  type PipelineEditor,
} from './domain/pipeline/pipelineEditor';
export {
  findManifestSource,
  isBackendFieldManager,
  isGitOpsManager,
  isManualEditManager,
  LAST_APPLIED_ANNOTATION,
  PLATFORM_MANAGER,
} from './domain/fieldManagers';
export { FALLBACK_GATE_SECONDS } from './domain/pipeline/gateSeconds';
export {
  type StepRequirements,
  listStepRequirements,
} from './domain/pipeline/lint/listStepRequirements';
export { listStepsAfterGate } from './domain/pipeline/lint/parts';
export {
  findAddedSecret,
  type TemplateManifest,
} from './domain/pipeline/lint/findAddedSecret';
export { listSecretUses } from './domain/pipeline/lint/listSecretUses';
export { readSafeSecrets } from './domain/pipeline/lint/secretsBeforeGate';
export { findSecretReferences } from './domain/pipeline/lint/secrets';
export {
  type Pipeline,
  type PipelineTask,
  type PipelineTemplate,
  readPipeline,
} from './domain/pipeline/lint/shape';
export { MASTER_KEY_SECRET } from './domain/pipeline/masterKey';
export {
  checkParameters,
  listUserParameters,
} from './domain/pipeline/preflightParameters';
export type { Problem } from './domain/pipeline/problem';
export { listTemplateTasks } from './domain/argo/templates/calls';
export {
  type KubeEvent,
  formatRawEvent,
  getLastEventTime,
} from './domain/argo/pods/KubeEvent';
export { isExecutorPatch } from './domain/argo/pods/executorPatch';
export { findPendingCause } from './domain/argo/pods/findPendingCause';
export {
  findPodStartProblem,
  formatBlockedStep,
} from './domain/argo/pods/findPodStartProblem';
export {
  type RequestContent,
  buildRequestContent,
} from './domain/contract/requestContent';
export { getArchivedRequestKey, getRequestKey } from './domain/run/requestKey';
export { REQUEST_LOST_MESSAGE } from './domain/gate/restore/lostActions';
export type { PipelineId } from './domain/rules/autoApprovalUsage';
export {
  ALL_AUTO_APPROVALS,
  TOTAL_KEYS,
  ALL_RULES,
  type AutoApprovalTotals,
  type DailyUsage,
  EMPTY_TOTALS,
  type TeamRuleLimits,
  addAutoApprovals,
  clampToPlatformLimits,
  toLimitsView,
} from './domain/rules/dailyLimits';
export {
  addDays,
  daysBetween,
  getWeekStart,
  toLocalDay,
} from './domain/rules/days';
export { listAutoApprovalLimits } from './domain/rules/limitAutoApprovals';
export {
  type LastPolicyChange,
  type PolicyEdit,
  type RuleOrigins,
  findRuleOrigin,
  needsReview,
  updateRuleOrigins,
} from './domain/rules/origins';
export {
  type PipelineVerdict,
  overruleWithTeamRules,
} from './domain/rules/overruleWithTeamRules';
export {
  COMMENT_OR_STRING_PATTERN,
  type RegoRule,
  parseRegoRules,
  splitPolicyLines,
} from './domain/rules/parseRegoRules';
export { type SpotCheck, summarizeSpotChecks } from './domain/rules/spotChecks';
export {
  type AutoApproval,
  RULE_REASON_PREFIX,
  TEAM_RULES_ENTRYPOINT,
  type TeamRule,
} from './domain/rules/teamRule';
export {
  type UnknownField,
  findUnknownFields,
  listUnknownObjectFields,
} from './domain/rules/unknownFields';
export {
  type RunArtifact,
  hasRole,
  isInFolder,
} from './domain/run/RunArtifact';
export type {
  ArgoParameter,
  ArgoTemplate,
  Workflow,
  WorkflowTemplate,
  ArgoNode,
} from './domain/argo/types';
export { withCurrentFloors } from './domain/workload/gates/withCurrentFloors';
export {
  type CronWorkflow,
  isCronEnabled,
  listCronSchedules,
  listCronTimes,
} from './domain/argo/cronWorkflow';
export { getEffectiveSpec } from './domain/argo/effectiveSpec';
export { listFailuresAfterDecision } from './domain/run/listFailuresAfterDecision';
export { formatStepNames } from './domain/formatStepNames';
export { listStoppingGates } from './domain/run/suspend/listStoppingGates';
export { listTimedWaits } from './domain/argo/nodes/listTimedWaits';
export { INSTANCE_ID_LABEL } from './domain/workload/launch/buildWorkflow';
export { buildRunEvents } from './domain/run/buildRunEvents';
export { hasTruncatedOutput } from './domain/run/buildStepGraph';
export { formatNodeTitle } from './domain/argo/nodes/formatNodeTitle';
export { isRecord } from './domain/isRecord';
export {
  readNodes,
  packNodes,
  type NodeCompression,
} from './domain/argo/nodes/nodes';
export { type StepTry, findTry, listRunPods } from './domain/run/stepLog';
export {
  getNextMinute,
  getScheduledTime,
  getScheduledWorkloadName,
  isScheduledRunName,
} from './domain/workload/launch/scheduledNames';
export type { Sealer } from './domain/workload/seals/Sealer';
export { createWorkloadSeals } from './domain/workload/seals/WorkloadSeals';
export { verifyLaunchRequester } from './domain/workload/seals/launch';
export {
  type ScheduleRequester,
  computeScheduleDigest,
  resealSchedule,
  sealScheduleRequester,
  verifyScheduleRequester,
} from './domain/workload/seals/schedule';
export { needsRetiredKey } from './domain/workload/seals/needsRetiredKey';
export {
  sealScheduledBy,
  verifyScheduledBy,
} from './domain/workload/seals/scheduledBy';
export {
  getTargetParameter,
  normalizeTargetRef,
} from './domain/pipeline/target';
export {
  describeFetchError,
  getErrorMessage,
  splitCommaList,
  truncate,
} from './domain/text';
export { toKubeTimestamp } from './domain/time';
export { type NewCondition, withCondition } from './domain/workload/conditions';
export {
  applyLaunchDefaults,
  resolveGateSeconds,
  type GateTimeSettings,
} from './domain/workload/launch/launchDefaults';
export {
  completeSentSpec,
  listRepeatedSpecs,
} from './domain/workload/launch/listRepeatedSpecs';
export {
  SPEC_DEFAULTS,
  applySpecDefaults,
  areSpecsEquivalent,
  computeSpecDigest,
} from './domain/workload/spec';
export { computeStanding } from './domain/workload/standing';
export { type StopState, getStopIntent } from './domain/workload/stop';
export {
  EMERGENCY_STOP_PREFIX,
  type StopTarget,
  type StoredStop,
  covers,
  describeStop,
  mayHaveHeld,
  toStopTarget,
} from './domain/workload/storedStops';
export type { ExecutionServices } from './execution/ExecutionServices';
export { resolveActionDescriptors } from './execution/resolveActionDescriptors';
export type {
  ApiServerFetch,
  Schema,
  SetupProblem,
} from './kube/ApiServerFetch';
export type {
  ClusterObjects,
  Condition,
  ContainerStatus,
  KubeObject,
  ManagedFields,
  NewObject,
  ObjectStatus,
} from './kube/ClusterObjects';
export type { ClusterStore } from './kube/ClusterStore';
export {
  type Clusters,
  assertCacheSynced,
  getClusterOrThrow,
  isReachable,
} from './kube/Clusters';
export { StopRegistry } from './kube/StopRegistry';
export { takeLastLines } from './kube/TailStream';
export { KubeApiError, formatKubeApiError } from './kube/errors';
export type { ApiServerEndpoints, WorkflowPod } from './kube/KubeNetworkReader';
export { type CronProblem, findCronProblem } from './kube/findCronProblem';
export { getNamespaceState } from './kube/getNamespaceState';
export { isAwaitingAccess } from './kube/isAwaitingAccess';
export { KINDS, type KindInfo, namespacedKind } from './kube/kinds';
export { listByLabel } from './kube/listByLabel';
export { OBJECT_STORE_SECRET } from './kube/parseObjectStoreSecret';
export { buildShutdownPatch } from './kube/stopWorkflow';
export type {
  ConfigMap,
  EventTarget,
  ObjectRef,
  NewWorkload,
} from './kube/storedObjects';
export {
  findPipelineTemplate,
  createTemplateLookup,
  findEnvironment,
  findWorkloadTemplate,
  describeUnreadableTemplates,
  getClusterTemplates,
  listConnectedTemplates,
} from './kube/templates';
export { type GateEvaluation, toGateLink } from './policy/GateEvaluationStore';
export { listMissingPipelines } from './policy/OrphanedPolicies';
export { readBoundedText } from './policy/readBoundedText';
export { RegoEngine } from './policy/RegoEngine';
export {
  type PipelineKey,
  getPolicyFileNames,
  listPoliciesByPipeline,
  readPolicy,
} from './policy/findPolicy';
export type { PolicyText } from './policy/formatRegoErrors';
export { assertValidLimits } from './policy/parsePolicyDecision';
export { listRegoWarnings } from './policy/listRegoWarnings';
export { archiveEndedAttempt } from './reconciler/archiveEndedAttempt';
export { findObjectedActions } from './reconciler/trackObjections';
export { listOwnedWorkflows, readRun } from './reconciler/findRun';
export { parseQueueKey, toQueueKey } from './reconciler/queueKeys';
export { CATALOG_UNAVAILABLE } from './reconciler/resolveTarget';
export type { Clock } from './runtime/Clock';
export { Controller, type ControllerOptions } from './runtime/Controller';
export type { Service } from './runtime/Service';
export { withAuditEvent } from './runtime/audited';
export { createControllerService } from './runtime/createControllerService';
export { hasErrorName } from './runtime/hasErrorName';
export { ignoreNotFound } from './runtime/ignoreNotFound';
export { repeat } from './runtime/repeat';
export { retryOnConflict } from './runtime/retryOnConflict';
export type { GateId } from './storage/ActionStore';
export type {
  OpenRequest,
  StoredRequest,
  WebhookDelivery,
  WebhookEvent,
} from './storage/RequestStore';
export { ArtifactStores } from './storage/artifacts/ArtifactStores';
export { readAll } from './storage/artifacts/readAll';
export { findStoreWarning } from './storage/artifacts/selectStore';
export type { History, RunResult } from './storage/history/History';
export { RUN_RETRIED } from './domain/workload/observed';
export { decodeCursor, encodeCursor } from './storage/history/cursor';
export { narrowFilter, SCOPE_COLUMNS } from './storage/history/narrowFilter';
export { applyFilter } from './storage/history/filterSql';
export { selectTuples } from './storage/selectTuples';
export type {
  AttemptKey,
  AttemptRecord,
  HistoryFilter,
} from './storage/history/records';
export { toStorableRow } from './storage/history/storable';
export { RunFiles, type StoredRun } from './storage/runFiles/RunFiles';
export { mapLimited } from './storage/runFiles/mapLimited';
export type { RelatedWorkload } from './reconciler/relatedWorkloads';
export { toArchivedRun } from './storage/runFiles/storedRun';
export {
  type UsageLoss,
  type UsageOfDay,
  UsageStore,
} from './storage/usage/UsageStore';
export {
  type PipelineScope,
  type UsageSum,
  addUp,
} from './storage/usage/usage';
export { ExtensionRegistry } from './wiring/ExtensionRegistry';
export type { TrialRecord } from './storage/TrialStore';
export type { CallContext, CoreServices } from './wiring/createCoreServices';
export type { Cluster } from './wiring/edges';
export {
  describeUnmatchedRule,
  matchesNames,
  outlineGates,
  outlineStart,
} from './domain/rules/approval/previewApprovalRules';
export type { Connection } from './domain/pipeline/connected/Connection';
export {
  getExternalWorkloadName,
  isExternalRun,
  needsWorkload,
  hasGateFromBeforeRetry,
  wasRetried,
  listSeriesNames,
  MAX_END_DELAY_MS,
  isShownCronWorkflow,
  isShownRun,
  isOnlyWatched,
  isImportedRun,
} from './domain/workload/externalRun';
export { withoutMalformedFields } from './domain/argo/withoutMalformedFields';
export { readArgoTitle } from './domain/argo/argoTitle';
export { CREATOR_LABELS, listCreatorValues } from './domain/run/creatorLabels';
export { listRunParameters } from './domain/run/runParameters';
export { raceWithSignal } from './runtime/raceWithSignal';
export { getArchivedKind } from './domain/run/runKind';
export { findLabeledUsers } from './api/workloads/findLabeledUsers';
export { isBypassOfAttempt } from './domain/gate/isBypassOfAttempt';
export { computeGateTerms } from './domain/workload/gates/gateTerms';
export {
  countStartedSteps,
  isHeldBeforeStart,
  type Suspension,
  readSuspension,
} from './domain/run/start/suspension';
export {
  getNextAttemptSpec,
  evaluateRetry,
  describeMissingWorkflow,
} from './domain/workload/runAgain';
export { getStartGateId, isStartGate } from './domain/run/start/startGateId';
export { getOriginalAttempt } from './domain/run/attempts';
export { matchStartRules } from './domain/rules/approval/matchStartRules';
export {
  resetNodes,
  type NodeReset,
  isStepNode,
} from './domain/argo/nodes/resetNodes';
export { groupBy } from './domain/groupBy';
export { isInExitHandler, locateNode } from './domain/argo/nodes/locateNode';
export { type Run } from './domain/run/Run';
export { listQuorumApprovers } from './domain/gate/requirements';
export {
  listPipelineEdits,
  type PipelineEdit,
} from './domain/run/pipelineEdits';
export {
  listRemainingSteps,
  type ReleasedSteps,
} from './domain/run/suspend/listReleasedSteps';
export { isGroupTemplate } from './domain/argo/templates/calls';
export { findFailureHandler } from './domain/argo/nodes/findFailureHandler';
export { parseDurationSeconds } from './domain/argo/nodes/duration';
export { summarizePreviousAttempts } from './domain/workload/previousAttempts';
export { wasInterrupted } from './domain/argo/nodes/wasInterrupted';
export { type TemplateLookup } from './domain/argo/templates/resolveTemplate';
export { findEndingNodes } from './domain/argo/nodes/findEndingNodes';
export { hasFailed } from './domain/argo/nodes/hasFailed';
export { limitToConnection } from './api/artifacts/limitToConnection';
export { TRIGGER_LABELS } from './domain/run/triggerLabels';
export {
  GATELESS_RETENTION_MS,
  WatermarkStore,
  type Watermark,
} from './storage/WatermarkStore';
export { listSkippedRuns } from './api/inventory/listSkippedRuns';
export { getSharedValues } from './config/provisioningConfig';
export {
  type ConnectionPattern,
  formatLabel,
  NAMESPACE_PLACEHOLDER,
  readNamespaceOwner,
} from './domain/pipeline/connected/patterns';
export type { PatternStatus } from './kube/patterns/PatternStatus';
export { summarizeRunWait } from './api/workloads/showRunWait';
export { KUBERNETES_ID_LABEL } from './domain/run/kubernetesId';
export { describeReadOnly } from './domain/pipeline/connected/readOnly';
