import type { components, operations } from './openapi.generated';

type Schemas = components['schemas'];

/** A configured cluster, and whether the backend can read it and run workloads in it. @public */
export type ClusterView = Schemas['Cluster'];
/** The results of the installation checks that the Setup page shows. @public */
export type SetupReport = Schemas['SetupReport'];
/** The installation checks of one cluster, or of Backstage itself. @public */
export type SetupSection = Schemas['SetupSection'];
/** The result of one check of the installation or of an environment, with instructions to fix a failure. @public */
export type SetupLine = Schemas['SetupLine'];
/** A data source that the backend can't read at the moment, so that a list may be incomplete. @public */
export type Gap = Schemas['Gap'];
/** A pipeline: an Argo workflow template from which users can launch workloads. @public */
export type PipelineView = Schemas['Pipeline'];
/** A parameter of a pipeline, with its type and default. @public */
export type PipelineParameter = Schemas['PipelineParameter'];
/**
 * The approval settings of a workload: who can approve, how many approvals are needed, and what happens on
 * timeout.
 * @public
 */
export type ApprovalRules = Schemas['ApprovalRules'];
/** A workload as a row of a list. @public */
export type WorkloadSummary = Schemas['WorkloadSummary'];
/** The phase of a workload, or `Rejected` if it failed because a gate was rejected or expired. @public */
export type WorkloadState = Schemas['WorkloadState'];
/**
 * A more specific status, such as `Blocked` or `Expired`, that the UI shows instead of the workload's state.
 * @public
 */
export type Standing = Schemas['Standing'];
/** The unfinished runs and last results of pipelines. @public */
export type PipelineActivityList = Schemas['PipelineActivityList'];
/** The values by which the workload list can be filtered. @public */
export type WorkloadFilters = Schemas['WorkloadFilters'];
/** A request to launch one workload for each of several catalog entities. @public */
export type BatchRequest = Schemas['BatchRequest'];
/** A batch, which runs one pipeline for each of several catalog entities, with the state of each. @public */
export type Batch = Schemas['Batch'];
/** A batch as a row of a list. @public */
export type BatchSummary = Schemas['BatchSummary'];
/** One page of the batch list. @public */
export type BatchPage = Schemas['BatchPage'];
/** The state of one entity in a batch. @public */
export type BatchTarget = Schemas['BatchTarget'];
/** A pull request that a run opened. @public */
export type PullRequest = Schemas['PullRequest'];
/** A pull request that a run opened for a catalog entity. @public */
export type TargetPullRequest = Schemas['TargetPullRequest'];
/** An emergency stop, which blocks work in all environments, one environment or one pipeline. @public */
export type EmergencyStop = Schemas['EmergencyStop'];
/** A request to start an emergency stop, with its scope and reason. @public */
export type EmergencyStopRequest = Schemas['EmergencyStopRequest'];
/** A page of the approvals that an emergency stop holds. @public */
export type HeldApprovalPage = Schemas['HeldApprovalPage'];
/** A request to revoke approvals that an emergency stop holds. @public */
export type RevocationRequest = Schemas['RevocationRequest'];
/** The result of revoking held approvals. @public */
export type RevocationResult = Schemas['RevocationResult'];
/** The emergency stops that concern the caller. @public */
export type EmergencyStopList = Schemas['EmergencyStopList'];
/** The model tokens that an attempt used, and their cost. @public */
export type ModelUsage = Schemas['ModelUsage'];
/** One page of the workload list. @public */
export type WorkloadPage = Schemas['WorkloadPage'];
/** Everything about one workload except the steps of its run. @public */
export type WorkloadDetail = Schemas['WorkloadDetail'];
/** One attempt with all steps of its run. @public */
export type AttemptView = Schemas['Attempt'];
/** One attempt in the list of attempts. @public */
export type AttemptSummary = Schemas['AttemptSummary'];
/** One step of a run. @public */
export type NodeView = Schemas['Node'];
/** An approval gate, with its approval rules, the policy's verdict and the approvers' decisions. @public */
export type GateView = Schemas['Gate'];
/** A gate with the details that approvers review, including the agent's proposal. @public */
export type GateDossier = Schemas['GateDossier'];
/** The actions and questions that an agent submits for approval at a gate. @public */
export type Proposal = Schemas['Proposal'];
/** One action in a proposal. @public */
export type ProposedAction = Schemas['ProposedAction'];
/** A step's own report of the actions that it performed. @public */
export type StepResult = Schemas['StepResult'];
/** An audit record of a gate, signed by the backend: what was proposed, decided and executed. @public */
export type SignedRecord = Schemas['SignedRecord'];
/** A public key that verifies signed audit records. @public */
export type SigningKey = Schemas['SigningKey'];
/** A decision that a person made at a gate. @public */
export type DecisionView = Schemas['Decision'];
/** A request to record an approver's decision at a gate. @public */
export type DecisionRequest = Schemas['DecisionRequest'];
/** A summary of a gate that has ended. @public */
export type DecidedGate = Schemas['DecidedGate'];
/** Outcome statistics for a group of gates. @public */
export type GateStatistics = Schemas['GateStatistics'];
/** Gate outcome statistics, grouped by pipeline, approvers and the policy's first reason. @public */
export type GateReport = Schemas['GateReport'];
/** Run counts, model cost and gate outcomes for a seven-day period. @public */
export type Insights = Schemas['Insights'];
/** The run, cost and gate statistics of one week, day, pipeline or team. @public */
export type InsightFigures = Schemas['InsightFigures'];
/** The gate that waited longest for approvers in the reported period. @public */
export type LongestWait = Schemas['LongestWait'];
/** A pipeline's own Rego policy, which applies in addition to the platform's policy. @public */
export type PipelinePolicy = Schemas['PipelinePolicy'];
/** The Rego source of a policy and its tests, to be saved or tested. @public */
export type PolicyDraft = Schemas['PolicyDraft'];
/** The result of testing a draft policy and replaying past gates with it. @public */
export type PolicyTrial = Schemas['PolicyTrial'];
/** A readable summary of the rules that apply at a pipeline's gates. @public */
export type PipelineRules = Schemas['PipelineRules'];
/** An auto-approval rule that a team has added to its pipeline. @public */
export type TeamRule = Schemas['TeamRule'];
/** A draft auto-approval rule, with the result of replaying past gates with it. @public */
export type RuleOffer = Schemas['RuleOffer'];
/** A user's adjustments to a draft auto-approval rule. @public */
export type RuleChoices = Schemas['RuleChoices'];
/** A pipeline's most often decided kinds of action, and whether an auto-approval rule is suggested for each. @public */
export type RuleSuggestions = Schemas['RuleSuggestions'];
/** A request to draft an auto-approval rule from an action that approvers have decided. @public */
export type RuleRequest =
  operations['previewRule']['requestBody']['content']['application/json'];
/** A reference to a past gate of a pipeline. @public */
export type GateLink = Schemas['GateLink'];
/** An approver's objection to the same action at an earlier gate. @public */
export type Objection = Schemas['Objection'];
/** An approver's changes to a proposal, such as excluded actions and edited parameters. @public */
export type Selection = Schemas['Selection'];
/** A question for approvers, from a proposal or from a suspend step's `supplied` outputs. @public */
export type AgentQuestion = Schemas['Question'];
/** A request to launch a workload. @public */
export type LaunchRequest = Schemas['LaunchRequest'];
/**
 * The result of a dry-run launch: the workload that would be created, and any problems that would prevent it.
 * @public
 */
export type LaunchPreview = Schemas['LaunchPreview'];
/** Why the caller can't rerun, stop or delete a workload, and how the spec of a rerun would differ. @public */
export type RunControls = Schemas['RunControls'];
/** A request to start another attempt of a workload. @public */
export type RunAgainRequest = Schemas['RunAgainRequest'];
/** A request to stop a run. @public */
export type StopRunRequest = Schemas['StopRequest'];
/** The response to a command, which says whether it changed anything. @public */
export type RequestResult = Schemas['RequestResult'];
/** An event that Kubernetes or Argo reported about a run. @public */
export type RunEvent = Schemas['RunEvent'];
/** The reason why a step can't start, and how to fix it. @public */
export type BlockedStep = Schemas['Blocked'];
/** A schedule that launches workloads. @public */
export type ScheduleView = Schemas['Schedule'];
/** One page of the list of schedules. @public */
export type SchedulePage = Schemas['SchedulePage'];
/** When a schedule launches workloads, whether they may overlap, and how many finished ones it keeps. @public */
export type ScheduleTiming = Schemas['ScheduleTiming'];
/** A request to create a schedule. @public */
export type ScheduleRequest = Schemas['ScheduleRequest'];
/** A request to update a schedule. @public */
export type ScheduleChange = Schemas['ScheduleChange'];
/** A file that a step stored. @public */
export type ArtifactView = Schemas['Artifact'];
/** Identifies a Kubernetes object in a cluster. @public */
export type ObjectKey = Schemas['ObjectKey'];
/** Manifests to plan or apply in a cluster, with options such as pruning. @public */
export type ManifestRequest = Schemas['ManifestRequest'];
/** The result of planning or applying manifests, with an outcome for each object. @public */
export type ManifestResult = Schemas['ManifestResult'];
/** The result of planning or applying one object. @public */
export type ManifestOutcome = Schemas['ManifestOutcome'];
/** The readiness of an applied object, with the reason if it isn't ready. @public */
export type ObjectReadiness = Schemas['ObjectReadiness'];
/** An error or warning from linting a pipeline, with the path of the field. @public */
export type LintProblem = Schemas['LintProblem'];
/** A summary of an environment: a namespace that is set up to run pipelines. @public */
export type EnvironmentView = Schemas['Environment'];
/** The current configuration and health checks of an environment. @public */
export type EnvironmentDetail = Schemas['EnvironmentDetail'];
/** The state and results of a trial run, which tests an environment's services and network rules. @public */
export type EnvironmentTrial = Schemas['EnvironmentTrial'];
/** The network settings that an environment would get, with warnings about them. @public */
export type NetworkPreview = Schemas['NetworkPreview'];
/** The unfinished workloads and active schedules that changing or removing an environment would affect. @public */
export type EnvironmentContent = Schemas['EnvironmentContent'];
/** An existing environment or pipeline, expressed as form values of the software template that creates it. @public */
export type TemplateForm = Schemas['TemplateForm'];
/** The progress of an environment's removal, with the objects that remain. @public */
export type EnvironmentRemoval = Schemas['EnvironmentRemoval'];
/** What removing a pipeline affects, and what prevents it. @public */
export type PipelineRemoval = Schemas['PipelineRemoval'];
/** Filters, order and page of the workload list. @public */
export type ListWorkloadsQuery = NonNullable<
  operations['listWorkloads']['parameters']['query']
>;
/** Filters and page of the list of schedules. @public */
export type ListSchedulesQuery = NonNullable<
  operations['listSchedules']['parameters']['query']
>;

/** The Backstage signals channel on which the backend announces that a workload has changed. @public */
export const SIGNAL_CHANNEL = 'agent-workloads';
/**
 * The signal that a workload has changed. Every signed-in user receives it, so it contains only the UID: a name
 * would reveal the workload to users who may not read it.
 * @public
 */
export type WorkloadSignal = {
  /** `metadata.uid` of the workload. */
  uid: string;
};
/** A request for approval from a client, such as a script, an agent or a software template. @public */
export type ApprovalRequest = Schemas['ApprovalRequest'];
/** A reference to an approval request: its ID, the URL of its gate and its workload. @public */
export type AskedApproval = Schemas['AskedApproval'];
/** The response to creating an approval request. @public */
export type ApprovalReceipt = Schemas['ApprovalReceipt'];
/** The current state of an approval request, with the approved actions and the answers. @public */
export type Approval = Schemas['Approval'];
/** The title, progress and result of the Backstage action or software template that a proposed action names in `use`. @public */
export type PortalAction = Schemas['PortalAction'];
/** The progress and result of an approved action that the backend runs. @public */
export type PortalResult = Schemas['PortalResult'];
