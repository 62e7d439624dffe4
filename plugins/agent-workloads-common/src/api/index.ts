import type { components, operations } from './openapi.generated';

type Schemas = components['schemas'];

/** A cluster, and whether the portal can read it and run workloads there. @public */
export type ClusterView = Schemas['Cluster'];
/** What works and what does not. @public */
export type SetupReport = Schemas['SetupReport'];
/** The checks of one cluster, or of the portal itself. @public */
export type SetupSection = Schemas['SetupSection'];
/** One check, and how to repair what it found. @public */
export type SetupLine = Schemas['SetupLine'];
/** Something that the portal can't read now. Lists may miss objects because of it. @public */
export type Gap = Schemas['Gap'];
/** A pipeline that people can launch. @public */
export type PipelineView = Schemas['Pipeline'];
/** A parameter that people can set at launch. @public */
export type PipelineParameter = Schemas['PipelineParameter'];
/** Who approves a run, how many people, and until when. @public */
export type ApprovalRules = Schemas['ApprovalRules'];
/** A workload as a row of a list. @public */
export type WorkloadSummary = Schemas['WorkloadSummary'];
/** State of a run in one word, for people. @public */
export type WorkloadState = Schemas['WorkloadState'];
/** What people should see instead of the state. @public */
export type Standing = Schemas['Standing'];
/** The unfinished runs and last results of pipelines. @public */
export type PipelineActivityList = Schemas['PipelineActivityList'];
/** Filters of the workload list. @public */
export type WorkloadFilters = Schemas['WorkloadFilters'];
/** What to launch, and for which catalog entities. @public */
export type BatchRequest = Schemas['BatchRequest'];
/** Workloads that apply one change to many catalog entities. @public */
export type Batch = Schemas['Batch'];
/** A batch as a row of a list. @public */
export type BatchSummary = Schemas['BatchSummary'];
/** One page of the batch list. @public */
export type BatchPage = Schemas['BatchPage'];
/** The state of one entity in a batch. @public */
export type BatchTarget = Schemas['BatchTarget'];
/** A pull request that a run opened. @public */
export type PullRequest = Schemas['PullRequest'];
/** A pull request of a catalog entity. @public */
export type TargetPullRequest = Schemas['TargetPullRequest'];
/** A stop of everything, one environment or one pipeline. @public */
export type EmergencyStop = Schemas['EmergencyStop'];
/** What to stop, and why. @public */
export type EmergencyStopRequest = Schemas['EmergencyStopRequest'];
/** A page of the approvals that an emergency stop holds. @public */
export type HeldApprovalPage = Schemas['HeldApprovalPage'];
/** Which held approvals to revoke. @public */
export type RevocationRequest = Schemas['RevocationRequest'];
/** What a revocation of held approvals did. @public */
export type RevocationResult = Schemas['RevocationResult'];
/** The emergency stops that concern the caller. @public */
export type EmergencyStopList = Schemas['EmergencyStopList'];
/** The tokens and cost of an attempt. @public */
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
/** A gate with its terms, the policy's verdict and the decisions. @public */
export type GateView = Schemas['Gate'];
/** A gate with what the agent proposes there. @public */
export type GateDossier = Schemas['GateDossier'];
/** What an agent proposes at a gate. @public */
export type Proposal = Schemas['Proposal'];
/** An action in the proposal of an agent. @public */
export type ProposedAction = Schemas['ProposedAction'];
/** What a step says that it has done. @public */
export type StepResult = Schemas['StepResult'];
/** What people saw, decided and did at a gate, signed by the portal. @public */
export type SignedRecord = Schemas['SignedRecord'];
/** A public key of signed records. @public */
export type SigningKey = Schemas['SigningKey'];
/** A decision that a person made at a gate. @public */
export type DecisionView = Schemas['Decision'];
/** What a person sends to approve or reject at a gate. @public */
export type DecisionRequest = Schemas['DecisionRequest'];
/** An ended gate in a list. @public */
export type DecidedGate = Schemas['DecidedGate'];
/** How some gates ended. @public */
export type GateStatistics = Schemas['GateStatistics'];
/** How gates ended, by pipeline, approvers and rule. @public */
export type GateReport = Schemas['GateReport'];
/** Runs, cost and gate outcomes of seven days. @public */
export type Insights = Schemas['Insights'];
/** The figures of a week, day, pipeline or team. @public */
export type InsightFigures = Schemas['InsightFigures'];
/** The gate that waited longest for people. @public */
export type LongestWait = Schemas['LongestWait'];
/** The own policy of a pipeline. @public */
export type PipelinePolicy = Schemas['PipelinePolicy'];
/** The text of a policy and its tests. @public */
export type PolicyDraft = Schemas['PolicyDraft'];
/** What a policy would do. @public */
export type PolicyTrial = Schemas['PolicyTrial'];
/** The rules that count at the gates of a pipeline, in words. @public */
export type PipelineRules = Schemas['PipelineRules'];
/** A rule of a pipeline that lets actions pass alone. @public */
export type TeamRule = Schemas['TeamRule'];
/** A team rule that isn't saved yet, and what it would have done. @public */
export type RuleOffer = Schemas['RuleOffer'];
/** What a person has changed in a rule before saving it. @public */
export type RuleChoices = Schemas['RuleChoices'];
/** Whether rules are suggested for a pipeline, and otherwise why not. @public */
export type RuleSuggestions = Schemas['RuleSuggestions'];
/** An action that people decided, and the changes to the rule for actions like it. @public */
export type RuleRequest =
  operations['previewRule']['requestBody']['content']['application/json'];
/** A past gate of a pipeline. @public */
export type GateLink = Schemas['GateLink'];
/**
 * An earlier objection of a person to the same action.
 * @public
 */
export type Objection = Schemas['Objection'];
/** What an approver changes about a proposal. @public */
export type Selection = Schemas['Selection'];
/** A question of an agent to the approvers. @public */
export type AgentQuestion = Schemas['Question'];
/** What a person sends to launch a workload. @public */
export type LaunchRequest = Schemas['LaunchRequest'];
/** What a launch would create, and why it would fail. @public */
export type LaunchPreview = Schemas['LaunchPreview'];
/** What the caller can do with a workload. @public */
export type RunControls = Schemas['RunControls'];
/** What a person sends to run a workload again. @public */
export type RunAgainRequest = Schemas['RunAgainRequest'];
/** What a person sends to stop a run. @public */
export type StopRunRequest = Schemas['StopRequest'];
/** Tells whether a request changed something. @public */
export type RequestResult = Schemas['RequestResult'];
/** Something that Kubernetes or Argo reported about a run. @public */
export type RunEvent = Schemas['RunEvent'];
/** Why a step can't start, and what to do. @public */
export type BlockedStep = Schemas['Blocked'];
/** A schedule that launches workloads. @public */
export type ScheduleView = Schemas['Schedule'];
/** One page of the list of schedules. @public */
export type SchedulePage = Schemas['SchedulePage'];
/** When a schedule launches workloads. @public */
export type ScheduleTiming = Schemas['ScheduleTiming'];
/** What a person sends to create a schedule. @public */
export type ScheduleRequest = Schemas['ScheduleRequest'];
/** What a person sends to change a schedule. @public */
export type ScheduleChange = Schemas['ScheduleChange'];
/** A file that a step stored. @public */
export type ArtifactView = Schemas['Artifact'];
/** Identifies a Kubernetes object in a cluster. @public */
export type ObjectKey = Schemas['ObjectKey'];
/** Manifests to plan or apply in a namespace. @public */
export type ManifestRequest = Schemas['ManifestRequest'];
/** What happened to all objects of the manifests. @public */
export type ManifestResult = Schemas['ManifestResult'];
/** What happened to one object of the manifests. @public */
export type ManifestOutcome = Schemas['ManifestOutcome'];
/** Whether an applied object is ready, and why not. @public */
export type ObjectReadiness = Schemas['ObjectReadiness'];
/** A problem of a pipeline, and where it is. @public */
export type LintProblem = Schemas['LintProblem'];
/** An environment with its owner. @public */
export type EnvironmentView = Schemas['Environment'];
/** An environment as it is in its cluster. @public */
export type EnvironmentDetail = Schemas['EnvironmentDetail'];
/** @public */
export type EnvironmentTrial = Schemas['EnvironmentTrial'];
/** @public */
export type NetworkPreview = Schemas['NetworkPreview'];
/** What a change of an environment can disturb, and a removal ends. @public */
export type EnvironmentContent = Schemas['EnvironmentContent'];
/** What exists, as answers of the template that makes it. @public */
export type TemplateForm = Schemas['TemplateForm'];
/** How far the removal of an environment is, and what is still there. @public */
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

/** Backstage signals channel. A signal says that a workload changed; it carries no data. @public */
export const SIGNAL_CHANNEL = 'agent-workloads';
/**
 * Every signed-in user gets this signal. So it has a uid, not a name: a name would reveal a workload to people who may
 * not read it.
 * @public
 */
export type WorkloadSignal = {
  /** `metadata.uid` of the workload. */
  uid: string;
};
/** What a program asks people or the policy. @public */
export type ApprovalRequest = Schemas['ApprovalRequest'];
/** Where a request waits. @public */
export type AskedApproval = Schemas['AskedApproval'];
/** The answer to a call that asks. @public */
export type ApprovalReceipt = Schemas['ApprovalReceipt'];
/** How a request stands, with what is approved. @public */
export type Approval = Schemas['Approval'];
/** What the portal runs for an action with `use`. @public */
export type PortalAction = Schemas['PortalAction'];
/** How far the portal is with an approved action. @public */
export type PortalResult = Schemas['PortalResult'];
