import type { components, operations } from './openapi.generated';

type Schemas = components['schemas'];

/** A configured cluster, and whether the backend can read it and run workloads in it. @public */
export type ClusterView = Schemas['Cluster'];
/** The results of the installation checks that the Setup page shows. @public */
export type SetupReport = Schemas['SetupReport'];
/** The installation checks of one cluster, or of Backstage itself. @public */
export type SetupSection = Schemas['SetupSection'];
/**
 * The result of one health check of the plugin's installation or of a pipeline environment, with instructions to fix
 * a failure.
 * @public
 */
export type SetupLine = Schemas['SetupLine'];
/**
 * A cluster or namespace that the backend can't read at the moment. List responses include it to warn that its items
 * may be missing or outdated.
 * @public
 */
export type Gap = Schemas['Gap'];
/** A pipeline: an Argo workflow template from which users can launch workloads. @public */
export type PipelineView = Schemas['Pipeline'];
/** A parameter of a pipeline, with its type and default. @public */
export type PipelineParameter = Schemas['PipelineParameter'];
/**
 * A workload's settings for approving what its agent proposes: whether the policy or people decide, who can approve,
 * how many approvals are needed, and what happens on timeout. Approval floors override less strict values.
 * @public
 */
export type ApprovalRules = Schemas['ApprovalRules'];
/**
 * An overview of a workload (a task for an agent) as the list API returns it, with its name, owner, pipeline and
 * current state.
 * @public
 */
export type WorkloadSummary = Schemas['WorkloadSummary'];
/**
 * The state of a workload's run: `Pending`, `Running`, `Suspended` (waiting for approval), `Completed`, `Failed`, or
 * `Rejected` if it ended because approval was rejected or expired.
 * @public
 */
export type WorkloadState = Schemas['WorkloadState'];
/**
 * A more specific status that the UI shows instead of a run's state: `Retrying`, `Blocked` (can't start), `Differs`
 * (didn't do exactly what was approved), `NothingFound` (the agent proposed nothing), `Stopped` or `Expired` (nobody
 * decided in time).
 * @public
 */
export type Standing = Schemas['Standing'];
/**
 * The status that the UI shows for a gate: its state, or a more specific outcome such as `SentBack` or `Revoked`.
 * @public
 */
export type ShownGateState = Schemas['ShownGateState'];
/**
 * The outcome of a gate that the UI shows instead of its run's state: `SentBack`, `NothingApproved` (approvers excluded
 * every action) or `Revoked`.
 * @public
 */
export type GateOutcome = Schemas['GateOutcome'];
/**
 * The current activity of several pipelines: for each one, its unfinished runs and how its latest runs ended.
 * @public
 */
export type PipelineActivityList = Schemas['PipelineActivityList'];
/**
 * The clusters, namespaces, owners and pipelines to offer as choices in the filters of the workload list.
 * @public
 */
export type WorkloadFilters = Schemas['WorkloadFilters'];
/** A request to launch one workload for each of several catalog entities. @public */
export type BatchRequest = Schemas['BatchRequest'];
/** A batch, which runs one pipeline for each of several catalog entities, with the state of each. @public */
export type Batch = Schemas['Batch'];
/**
 * An overview of a batch, which runs one pipeline for each of several catalog entities: its task, who started it, and
 * how many entities it covers.
 * @public
 */
export type BatchSummary = Schemas['BatchSummary'];
/** One page of the list of batches. A batch runs one pipeline for each of several catalog entities. @public */
export type BatchPage = Schemas['BatchPage'];
/**
 * One catalog entity in a batch, which runs the same pipeline for many entities, with the state of its run and any
 * pull request that the run opened.
 * @public
 */
export type BatchTarget = Schemas['BatchTarget'];
/** A pull request that a run opened. @public */
export type PullRequest = Schemas['PullRequest'];
/** A pull request that a run opened for a catalog entity. @public */
export type TargetPullRequest = Schemas['TargetPullRequest'];
/**
 * An emergency stop, which terminates runs and blocks launches and approvals until somebody releases it. It covers
 * all environments, one environment or one pipeline. Runs that only wait at a gate keep waiting, and runs that were
 * started outside Backstage aren't terminated.
 * @public
 */
export type EmergencyStop = Schemas['EmergencyStop'];
/**
 * A request to start an emergency stop, which terminates runs and blocks new ones. It gives a reason, and says
 * whether to stop everything, one environment or one pipeline.
 * @public
 */
export type EmergencyStopRequest = Schemas['EmergencyStopRequest'];
/**
 * One page of the approved requests that are on hold because of an emergency stop. Their clients, such as CI jobs,
 * may act on them once the stop is released, unless they are revoked.
 * @public
 */
export type HeldApprovalPage = Schemas['HeldApprovalPage'];
/**
 * A request to permanently cancel approvals that are on hold because of an emergency stop, so that clients can't act
 * on them after its release. It selects them by ID, or all that no client has received.
 * @public
 */
export type RevocationRequest = Schemas['RevocationRequest'];
/**
 * The result of cancelling approvals that were on hold because of an emergency stop: how many were revoked, and which
 * of the given IDs weren't on hold.
 * @public
 */
export type RevocationResult = Schemas['RevocationResult'];
/**
 * The emergency stops that the caller may view, both active and released in the last 7 days. An emergency stop
 * terminates runs and blocks new ones.
 * @public
 */
export type EmergencyStopList = Schemas['EmergencyStopList'];
/**
 * The language model usage that the steps of one run reported: the number of calls, the input and output tokens, and
 * the cost in US dollars.
 * @public
 */
export type ModelUsage = Schemas['ModelUsage'];
/** One page of the workload list. @public */
export type WorkloadPage = Schemas['WorkloadPage'];
/**
 * The full view of a workload, with its spec, conditions, runs, approval gates and model cost. The steps of a run are
 * in {@link AttemptView}.
 * @public
 */
export type WorkloadDetail = Schemas['WorkloadDetail'];
/**
 * One run of a workload, with its state and the graph of its steps. Each rerun is a new attempt, numbered from 1.
 * @public
 */
export type AttemptView = Schemas['Attempt'];
/**
 * The number, state, and start and end times of one run of a workload, without its steps. Each rerun is a new
 * attempt.
 * @public
 */
export type AttemptSummary = Schemas['AttemptSummary'];
/**
 * One step of a workload's run, which is a node of its Argo Workflow, with its phase, times, inputs and outputs.
 * @public
 */
export type NodeView = Schemas['Node'];
/**
 * A gate, which is a step at which a run waits for approval. It includes who must approve, what the policy decided,
 * and the approvers' decisions so far.
 * @public
 */
export type GateView = Schemas['Gate'];
/**
 * Everything that an approver needs to decide on a run that waits for approval: the actions that the agent proposes,
 * the policy's verdict on each, and any questions and warnings.
 * @public
 */
export type GateDossier = Schemas['GateDossier'];
/** What an approval of a gate would run, in numbers. @public */
export type ActionTotals = Schemas['ActionTotals'];
/** The waiting gates of a workload, for a list. @public */
export type GatePreview = Schemas['GatePreview'];
/**
 * What an agent asks to have approved before its run continues: the actions that it wants to take, with an optional
 * summary, confidence and questions for approvers.
 * @public
 */
export type Proposal = Schemas['Proposal'];
/**
 * One thing that an agent or client wants to do once it is approved, such as issuing a refund. It has an ID, a title
 * for approvers, and the parameters to run with.
 * @public
 */
export type ProposedAction = Schemas['ProposedAction'];
/**
 * What a pipeline step reported in `out/result.json` after it carried out approved actions, such as whether each one
 * succeeded.
 * @public
 */
export type StepResult = Schemas['StepResult'];
/**
 * A Sigstore bundle, signed by the backend, with which auditors can verify what an agent proposed at an approval
 * gate, who decided, and what was approved. It includes the results that steps reported, without verifying them.
 * @public
 */
export type SignedRecord = Schemas['SignedRecord'];
/** A public key that verifies signed audit records. @public */
export type SigningKey = Schemas['SigningKey'];
/**
 * A decision that a user submitted on a run that waits for approval, such as `approve`, `reject` or `sendBack` (ask
 * the agent to revise), with who made it, when, and their comment.
 * @public
 */
export type DecisionView = Schemas['Decision'];
/**
 * The request body for deciding on a run that waits for approval, such as `approve`, `reject` or `sendBack` (ask the
 * agent to revise). It can include a comment and edits to the proposed actions.
 * @public
 */
export type DecisionRequest = Schemas['DecisionRequest'];
/**
 * An approval gate that was decided or has expired: its workload, how it ended (such as `Approved`, `Rejected` or
 * `TimedOut`), who decided, and when.
 * @public
 */
export type DecidedGate = Schemas['DecidedGate'];
/**
 * Statistics for a group of approval gates, such as those of one pipeline: how many the policy decided, how many people
 * approved or rejected, how many expired, and how long people took to decide.
 * @public
 */
export type GateStatistics = Schemas['GateStatistics'];
/**
 * Statistics on how approval gates ended and how long they waited, in total and grouped by pipeline, by approvers,
 * and by the first reason that the policy gave for its verdict.
 * @public
 */
export type GateReport = Schemas['GateReport'];
/**
 * A seven-day report on agent runs: how many there were, what their model calls cost, and how their approvals ended,
 * in total and by day, pipeline and team.
 * @public
 */
export type Insights = Schemas['Insights'];
/**
 * The number of runs, their model cost, and how many approval gates were approved, rejected or expired, for one week,
 * day, pipeline or team.
 * @public
 */
export type InsightFigures = Schemas['InsightFigures'];
/**
 * The run that waited longest for a decision by approvers in the period of an {@link Insights} report, and how many
 * seconds it waited.
 * @public
 */
export type LongestWait = Schemas['LongestWait'];
/**
 * A pipeline's own OPA policy, with its Rego source, tests and change history. It evaluates what the pipeline's agent
 * proposes, in addition to the platform-wide policy.
 * @public
 */
export type PipelinePolicy = Schemas['PipelinePolicy'];
/** The Rego source of a policy and its tests, to be saved or tested. @public */
export type PolicyDraft = Schemas['PolicyDraft'];
/**
 * The result of trying out a draft of a pipeline's Rego policy without saving it: which of its tests pass, and how it
 * would have decided the proposals of the pipeline's past runs.
 * @public
 */
export type PolicyTrial = Schemas['PolicyTrial'];
/**
 * A pipeline's current policy rules, auto-approval rules and daily auto-approval limits. It covers both the platform's
 * policy and the pipeline's own.
 * @public
 */
export type PipelineRules = Schemas['PipelineRules'];
/**
 * A rule that a team has added to its pipeline's policy to auto-approve actions that would otherwise need a person's
 * approval, such as refunds of up to 50 EUR.
 * @public
 */
export type TeamRule = Schemas['TeamRule'];
/**
 * An unsaved draft of a rule that auto-approves one kind of action, such as small refunds. It reports what the rule
 * would have approved in the pipeline's last 90 days, so that a user can judge it before saving it.
 * @public
 */
export type RuleOffer = Schemas['RuleOffer'];
/**
 * A user's adjustments to a draft rule that auto-approves one kind of action: which parameter values it accepts, its
 * highest amount per action, and its daily limit.
 * @public
 */
export type RuleChoices = Schemas['RuleChoices'];
/**
 * The kinds of action that people most often approve or reject in a pipeline, such as refunds, and for each whether
 * the backend suggests a rule that approves it automatically.
 * @public
 */
export type RuleSuggestions = Schemas['RuleSuggestions'];
/**
 * A request to draft a rule that auto-approves actions like one that people have already decided on. It identifies
 * that action by its Workflow, approval gate and ID. Nothing is saved.
 * @public
 */
export type RuleRequest =
  operations['previewRule']['requestBody']['content']['application/json'];
/**
 * Identifies an approval gate in one of a pipeline's earlier runs, so that a client can link to its page.
 * @public
 */
export type GateLink = Schemas['GateLink'];
/**
 * A record that an approver rejected, sent back, excluded or edited the same proposed action in the same pipeline
 * within the last 30 days. It prevents the action from being auto-approved, unless people have approved it since.
 * @public
 */
export type Objection = Schemas['Objection'];
/** An approver's changes to a proposal, such as excluded actions and edited parameters. @public */
export type Selection = Schemas['Selection'];
/**
 * A question that approvers must answer in order to approve, such as which region to deploy to. It comes from an
 * agent's proposal, or from the `supplied` outputs of an Argo suspend step.
 * @public
 */
export type AgentQuestion = Schemas['Question'];
/** A request to launch a workload. @public */
export type LaunchRequest = Schemas['LaunchRequest'];
/** A launch that needs no objective in a connected namespace. @public */
export type WorkloadLaunch = Schemas['WorkloadLaunch'];
/**
 * The result of a dry-run launch: the workload that would be created, and any problems that would prevent it.
 * @public
 */
export type LaunchPreview = Schemas['LaunchPreview'];
/**
 * What a UI needs for a workload's rerun, stop and delete buttons: which of them the caller can't use and why, and
 * which spec fields have changed since the run began.
 * @public
 */
export type RunControls = Schemas['RunControls'];
/** A request to run a workload again, with the same or changed inputs. @public */
export type RunAgainRequest = Schemas['RunAgainRequest'];
/** What to check before a workload runs again. @public */
export type RunAgainPreview = Schemas['RunAgainPreview'];
/** A request to retry a run from its failed steps. @public */
export type RetryRequest = Schemas['RetryRequest'];
/** What a retry would run, or why it would be refused. @public */
export type RetryPreview = Schemas['RetryPreview'];
/** How an attempt before a waiting gate's own attempt ended. @public */
export type PreviousAttempt = Schemas['PreviousAttempt'];
/** A request to stop a run. @public */
export type StopRunRequest = Schemas['StopRequest'];
/**
 * The response to a command such as stopping or rerunning a workload. It says whether the command changed anything.
 * The change may take effect later.
 * @public
 */
export type RequestResult = Schemas['RequestResult'];
/** An event that Kubernetes or Argo reported about a run. @public */
export type RunEvent = Schemas['RunEvent'];
/** The reason why a step can't start, and how to fix it. @public */
export type BlockedStep = Schemas['Blocked'];
/** An Argo CronWorkflow in a connected namespace. @public */
export type CronWorkflowView = Schemas['CronWorkflow'];
/** Whether a CronWorkflow is to be suspended. @public */
export type CronWorkflowSuspension = Schemas['CronWorkflowSuspension'];
/** The latest workloads of a catalog entity, and what the caller can launch for it. @public */
export type EntityWorkloads = Schemas['EntityWorkloads'];
/** Identifies the catalog entity whose workloads are listed. @public */
export type EntityWorkloadsQuery =
  operations['listEntityWorkloads']['parameters']['query'];
/** One page of the list of CronWorkflows. @public */
export type CronWorkflowPage = Schemas['CronWorkflowPage'];
/** Filters and page of the list of CronWorkflows. @public */
export type ListCronWorkflowsQuery = NonNullable<
  operations['listCronWorkflows']['parameters']['query']
>;
/** A CronWorkflow, a schedule or a template, and whether it works. @public */
export type JobView = Schemas['Job'];
/** Identifies a job. @public */
export type JobRef = operations['getJob']['parameters']['path'];
/** One page of the list of scheduled jobs. @public */
export type JobPage = Schemas['JobPage'];
/** What to check before a CronWorkflow runs outside its schedule. @public */
export type CronWorkflowRunPreview = Schemas['CronWorkflowRunPreview'];
/** The times to run a CronWorkflow for. @public */
export type BackfillRequest = Schemas['BackfillRequest'];
/** The runs of a CronWorkflow for past times of its schedule. @public */
export type BackfillView = Schemas['Backfill'];
/** The latest backfills of a CronWorkflow. @public */
export type BackfillList = Schemas['BackfillList'];
/** One scheduled time of a job, and what became of it. @public */
export type JobTime = Schemas['JobTime'];
/** The scheduled times of a job in a range. @public */
export type JobTimeList = Schemas['JobTimeList'];
/** The range for which to list a job's scheduled times. @public */
export type ListJobTimesQuery = NonNullable<
  operations['listJobTimes']['parameters']['query']
>;
/** The missing times or failed runs of a job to dismiss. @public */
export type JobDismissal = Schemas['JobDismissal'];
/** Filters and page of the list of scheduled jobs. @public */
export type ListJobsQuery = NonNullable<
  operations['listJobs']['parameters']['query']
>;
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
/** Selects which files of an attempt are listed. @public */
export type ArtifactQuery = Omit<
  NonNullable<operations['listArtifacts']['parameters']['query']>,
  'uid'
>;
/** Identifies a Kubernetes object in a cluster. @public */
export type ObjectKey = Schemas['ObjectKey'];
/**
 * A request to apply Kubernetes objects to a cluster, or to preview the changes. Its `prune` option also deletes
 * objects that were applied earlier and are no longer listed.
 * @public
 */
export type ManifestRequest = Schemas['ManifestRequest'];
/** A new namespace for a team's own Argo workflows. @public */
export type ArgoNamespaceRequest = Schemas['ArgoNamespaceRequest'];
/** The manifests of a new Argo namespace. @public */
export type ArgoNamespacePlan = Schemas['ArgoNamespacePlan'];
/** An Argo namespace that was created. @public */
export type ArgoNamespaceResult = Schemas['ArgoNamespaceResult'];
/** The result of planning or applying manifests, with an outcome for each object. @public */
export type ManifestResult = Schemas['ManifestResult'];
/** The result of planning or applying one object. @public */
export type ManifestOutcome = Schemas['ManifestOutcome'];
/**
 * Whether a Kubernetes object that the backend applied is `Ready`, `Waiting`, `Failed` or `Missing`, with the reason
 * if it isn't ready.
 * @public
 */
export type ObjectReadiness = Schemas['ObjectReadiness'];
/** An error or warning from linting a pipeline, with the path of the field. @public */
export type LintProblem = Schemas['LintProblem'];
/** A summary of an environment: a namespace that is set up to run pipelines. @public */
export type EnvironmentView = Schemas['Environment'];
/**
 * The full view of an environment (a namespace that is set up to run pipelines), with its quotas, health checks and
 * current workloads.
 * @public
 */
export type EnvironmentDetail = Schemas['EnvironmentDetail'];
/**
 * The state and results of a test Workflow, which checks that pods in a pipeline environment can start, can reach
 * services such as S3, and are isolated on the network.
 * @public
 */
export type EnvironmentTrial = Schemas['EnvironmentTrial'];
/**
 * The settings with which a pipeline environment's NetworkPolicies would be generated, such as the Kubernetes API
 * server's addresses, with warnings about traffic that they would block or leave open.
 * @public
 */
export type NetworkPreview = Schemas['NetworkPreview'];
/** The unfinished workloads and active schedules that changing or removing an environment would affect. @public */
export type EnvironmentContent = Schemas['EnvironmentContent'];
/** An existing environment or pipeline, expressed as form values of the software template that creates it. @public */
export type TemplateForm = Schemas['TemplateForm'];
/** Why an environment or a generated pipeline differs from what its software template would create today. @public */
export type OutdatedReason = Schemas['OutdatedReason'];
/** A value of an environment that may be an old one of the platform, or the team's own. @public */
export type ValueQuestion = Schemas['ValueQuestion'];
/** A field of a Kubernetes object that another client has changed. @public */
export type ManualEdit = Schemas['ManualEdit'];
/**
 * The progress of deleting a pipeline environment (`Planned`, `Removing` or `Removed`), with some of the Kubernetes
 * objects that remain, and sentences that say which stored data is deleted and which is kept.
 * @public
 */
export type EnvironmentRemoval = Schemas['EnvironmentRemoval'];
/**
 * The result of deleting a pipeline, or of a dry run: the schedules and unfinished runs that depend on it, and any
 * problems that prevent the deletion.
 * @public
 */
export type PipelineRemoval = Schemas['PipelineRemoval'];
/** The runs and schedules that a change of a pipeline affects. @public */
export type PipelineChangePreview = Schemas['PipelineChangePreview'];
/** The images and commands of a pipeline's steps. @public */
export type PipelineContainerList = Schemas['PipelineContainerList'];
/** Filters, order and page of the workload list. @public */
export type ListWorkloadsQuery = NonNullable<
  operations['listWorkloads']['parameters']['query']
>;
/** Filters and page of the list of pipelines. @public */
export type ListPipelinesQuery = NonNullable<
  operations['listPipelines']['parameters']['query']
>;
/** Filters and page of the list of environments. @public */
export type ListEnvironmentsQuery = NonNullable<
  operations['listEnvironments']['parameters']['query']
>;
/** The environments that match a query, or one page of them. @public */
export type EnvironmentList =
  operations['listEnvironments']['responses'][200]['content']['application/json'];
/** Filters and page of the list of schedules. @public */
export type ListSchedulesQuery = NonNullable<
  operations['listSchedules']['parameters']['query']
>;

/** The Backstage signals channel on which the backend announces that a workload has changed. @public */
export const SIGNAL_CHANNEL = 'agent-workloads';
/** The `uid` of the signal that the emergency stops have changed. @public */
export const STOPS_SIGNAL_UID = 'emergency-stops';
/**
 * The signal that a workload has changed. Any signed-in user may receive it, so it names only the UID: a name
 * would reveal the workload to users who may not read it.
 * @public
 */
export type WorkloadSignal = {
  /** `metadata.uid` of the workload. */
  uid: string;
  /** True if its run may just have begun to wait at a gate. */
  isAtGate?: boolean;
};
/** A request for approval from a client, such as a script, an agent or a software template. @public */
export type ApprovalRequest = Schemas['ApprovalRequest'];
/**
 * Identifies a request for approval that a client has submitted: its ID, the URL of the page on which approvers
 * decide, and the workload that represents it.
 * @public
 */
export type AskedApproval = Schemas['AskedApproval'];
/**
 * The response to submitting a request for approval, with the ID to poll for the decision and the URL of the page on
 * which approvers decide.
 * @public
 */
export type ApprovalReceipt = Schemas['ApprovalReceipt'];
/**
 * The current state of a client's request for approval, with the approved actions and the approvers' answers once it
 * is decided. Check `mayProceed` before you act on it.
 * @public
 */
export type Approval = Schemas['Approval'];
/**
 * A Backstage action or software template that the backend itself runs once it is approved, with its title, progress
 * and result. An agent requests it with the `use` field of a proposed action.
 * @public
 */
export type PortalAction = Schemas['PortalAction'];
/**
 * The progress and result of a Backstage action or software template that the backend runs for an agent once it is
 * approved: a state such as `running`, `done` or `failed`, and its output.
 * @public
 */
export type PortalResult = Schemas['PortalResult'];
