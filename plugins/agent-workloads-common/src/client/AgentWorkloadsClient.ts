import type {
  Approval,
  ApprovalReceipt,
  ApprovalRequest,
  AskedApproval,
  ArtifactView,
  AttemptView,
  Batch,
  BatchPage,
  BatchRequest,
  TargetPullRequest,
  ClusterView,
  DecidedGate,
  DecisionRequest,
  EmergencyStop,
  EmergencyStopList,
  EmergencyStopRequest,
  HeldApprovalPage,
  RevocationRequest,
  RevocationResult,
  GateReport,
  Insights,
  DecisionView,
  GateDossier,
  EnvironmentDetail,
  EnvironmentTrial,
  NetworkPreview,
  EnvironmentRemoval,
  EnvironmentView,
  Gap,
  LaunchPreview,
  LaunchRequest,
  LintProblem,
  ListSchedulesQuery,
  ListWorkloadsQuery,
  ManifestRequest,
  ManifestResult,
  ObjectKey,
  ObjectReadiness,
  PipelineActivityList,
  PipelinePolicy,
  PipelineView,
  PipelineRemoval,
  PipelineRules,
  PolicyDraft,
  RuleOffer,
  RuleRequest,
  RuleSuggestions,
  PolicyTrial,
  Proposal,
  RequestResult,
  RunAgainRequest,
  RunEvent,
  ScheduleChange,
  SchedulePage,
  ScheduleRequest,
  ScheduleView,
  SetupReport,
  SigningKey,
  StepResult,
  StopRunRequest,
  TemplateForm,
  WorkloadDetail,
  WorkloadFilters,
  WorkloadPage,
} from '../api';
import { PLUGIN_ID } from '../constants';
import { noAnswer, refusal, ApiError } from './ApiError';
import {
  pathOf,
  type Input,
  type Method,
  type Output,
  type Path,
} from './operation';

/** A list, and what the portal can't read now. The list may miss objects because of it. @public */
export interface Listed<T> {
  items: T[];
  incomplete: Gap[];
}

/** Identifies an environment. @public */
export type EnvironmentRef = { cluster: string; namespace: string };

/** Identifies a workload. Without `uid`, it is the newest one of this name. @public */
export type WorkloadRef = EnvironmentRef & { name: string; uid?: string };

/** Identifies a schedule. @public */
export type ScheduleRef = EnvironmentRef & { name: string };

/** Identifies a pipeline. @public */
export type PipelineRef = EnvironmentRef & { name: string };

/** Identifies a stored file of an attempt. @public */
export interface ArtifactRef {
  workload: WorkloadRef;
  attempt: number;
  nodeId: string;
  artifact: string;
  file?: string;
}

/** Identifies the log of a step. @public */
export interface LogRef {
  workload: WorkloadRef;
  attempt: number;
  /** A step, or one of its tries. */
  nodeId: string;
  /** Default: `main`. */
  container?: string;
}

/** Options of every call. @public */
export interface RequestOptions {
  /** Cancels the request. */
  signal?: AbortSignal;
  /** For backends: the caller's token. In browsers, `fetchApi` adds it. */
  token?: string;
}

/** For requests that must take effect only once. @public */
export interface OnceOptions extends RequestOptions {
  /** The same for every retry of one click or one step. */
  idempotencyKey: string;
}

/** Backstage's services for plugins and backends fit. @public */
export interface ClientOptions {
  discoveryApi: { getBaseUrl(pluginId: string): Promise<string> };
  /** Default: the global `fetch`. */
  fetchApi?: { fetch: typeof fetch };
}

/**
 * The REST API of Agent Workloads, for browsers and backends. Every method rejects with an `ApiError`, unless its signal
 * cancels it.
 * @public
 */
export class AgentWorkloadsClient {
  readonly #options: ClientOptions;

  constructor(options: ClientOptions) {
    this.#options = options;
  }

  async listClusters(options?: RequestOptions): Promise<ClusterView[]> {
    return (await this.#json('get', '/clusters', {}, options)).items;
  }

  /** What works and what does not, with the repair. */
  getSetup(options?: RequestOptions): Promise<SetupReport> {
    return this.#json('get', '/setup', {}, options);
  }

  listPipelines(options?: RequestOptions): Promise<Listed<PipelineView>> {
    return this.#json('get', '/pipelines', {}, options);
  }

  /** The unfinished runs and last results of up to 30 pipelines. */
  listPipelineActivity(
    refs: readonly PipelineRef[],
    options?: RequestOptions,
  ): Promise<PipelineActivityList> {
    const pipelines = refs
      .map(({ cluster, namespace, name }) => `${cluster}/${namespace}/${name}`)
      .join(',');
    const query = { pipelines };
    return this.#json('get', '/pipelines/activity', { query }, options);
  }

  listEnvironments(
    options?: RequestOptions,
  ): Promise<Listed<EnvironmentView> & { mayCreate?: boolean }> {
    return this.#json('get', '/environments', {}, options);
  }

  /** One environment as it is in its cluster. */
  getEnvironment(
    path: EnvironmentRef,
    options?: RequestOptions,
  ): Promise<EnvironmentDetail> {
    const route = '/environments/{cluster}/{namespace}';
    return this.#json('get', route, { path }, options);
  }

  /** Checks and prepares the bucket and the database again. */
  prepareEnvironment(
    path: EnvironmentRef,
    options?: RequestOptions,
  ): Promise<RequestResult> {
    const route = '/environments/{cluster}/{namespace}/prepare';
    return this.#json('post', route, { path }, options);
  }

  /** The network rules that an environment would get with these values, and warnings about them. */
  previewEnvironmentNetwork(
    path: EnvironmentRef,
    body: { values: Record<string, unknown> },
    options?: RequestOptions,
  ): Promise<NetworkPreview> {
    const route = '/environments/{cluster}/{namespace}/network-preview';
    return this.#json('post', route, { path, body }, options);
  }

  /** The latest trial run of an environment, and the state of its network rules. */
  getEnvironmentTrial(
    path: EnvironmentRef,
    options?: RequestOptions,
  ): Promise<EnvironmentTrial> {
    const route = '/environments/{cluster}/{namespace}/trial';
    return this.#json('get', route, { path }, options);
  }

  /** Starts a trial run, and returns without waiting for it. */
  startEnvironmentTrial(
    path: EnvironmentRef,
    options?: RequestOptions,
  ): Promise<EnvironmentTrial> {
    const route = '/environments/{cluster}/{namespace}/trial';
    return this.#json('post', route, { path }, options);
  }

  /** The answers with which the template "New pipeline" would make a pipeline. */
  getPipelineForm(
    path: PipelineRef,
    options?: RequestOptions,
  ): Promise<TemplateForm> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/form';
    return this.#json('get', route, { path }, options);
  }

  /** Removes a pipeline with its schedules and auto-approval rules. */
  deletePipeline(
    path: PipelineRef,
    {
      dryRun,
      uid,
      ...options
    }: RequestOptions & { dryRun?: boolean; uid?: string } = {},
  ): Promise<PipelineRemoval> {
    const input = { path, query: { dryRun, uid } };
    const route = '/pipelines/{cluster}/{namespace}/{name}';
    return this.#json('delete', route, input, options);
  }

  /** Starts or continues the removal of an environment. */
  deleteEnvironment(
    path: EnvironmentRef,
    { dryRun, ...options }: RequestOptions & { dryRun?: boolean } = {},
  ): Promise<EnvironmentRemoval> {
    const input = { path, query: { dryRun } };
    const route = '/environments/{cluster}/{namespace}';
    return this.#json('delete', route, input, options);
  }

  /** A dry run: what applying the manifests would do. */
  planManifests(
    cluster: string,
    body: ManifestRequest,
    options?: RequestOptions,
  ): Promise<ManifestResult> {
    const input = { path: { cluster }, body };
    const route = '/clusters/{cluster}/manifests/plan';
    return this.#json('post', route, input, options);
  }

  applyManifests(
    cluster: string,
    body: ManifestRequest,
    options?: RequestOptions,
  ): Promise<ManifestResult> {
    const input = { path: { cluster }, body };
    const route = '/clusters/{cluster}/manifests/apply';
    return this.#json('post', route, input, options);
  }

  /** Whether objects are ready. */
  async readManifestStatus(
    cluster: string,
    objects: ObjectKey[],
    options?: RequestOptions,
  ): Promise<ObjectReadiness[]> {
    const input = { path: { cluster }, body: { objects } };
    const route = '/clusters/{cluster}/manifests/status';
    return (await this.#json('post', route, input, options)).items;
  }

  /** Problems of a WorkflowTemplate. */
  async lintPipeline(
    cluster: string,
    body: { manifest: Record<string, unknown>; namespace?: string },
    options?: RequestOptions,
  ): Promise<LintProblem[]> {
    const input = { path: { cluster }, body };
    const route = '/clusters/{cluster}/pipelines/lint';
    return (await this.#json('post', route, input, options)).problems;
  }

  /** A page of the gates that ended, the newest first. */
  listDecidedGates(
    query: {
      cursor?: string;
      cluster?: string;
      namespace?: string;
      pipeline?: string;
    },
    options?: RequestOptions,
  ): Promise<{ items: DecidedGate[]; nextCursor?: string }> {
    return this.#json('get', '/gates/decided', { query }, options);
  }

  /** How the gates of the last days ended. */
  getGateReport(
    query: { days: number },
    options?: RequestOptions,
  ): Promise<GateReport> {
    return this.#json('get', '/gates/report', { query }, options);
  }

  /** Runs, cost and gate outcomes of seven days. */
  getInsights(
    query: { weeksAgo?: number } = {},
    options?: RequestOptions,
  ): Promise<Insights> {
    return this.#json('get', '/insights', { query }, options);
  }

  /** The own policy of a pipeline. */
  getPolicy(
    path: PipelineRef,
    options?: RequestOptions,
  ): Promise<PipelinePolicy> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/policy';
    return this.#json('get', route, { path }, options);
  }

  /** Fails if the policy has another `version` now. */
  putPolicy(
    path: PipelineRef,
    body: PolicyDraft & Pick<PipelinePolicy, 'version'>,
    options?: RequestOptions,
  ): Promise<PipelinePolicy> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/policy';
    return this.#json('put', route, { path, body }, options);
  }

  /** Lets a policy with an `upgradeReview` auto-approve again. */
  confirmPolicy(
    path: PipelineRef,
    body: Pick<PipelinePolicy, 'version'>,
    options?: RequestOptions,
  ): Promise<PipelinePolicy> {
    const route =
      '/pipelines/{cluster}/{namespace}/{name}/policy/confirmations';
    return this.#json('post', route, { path, body }, options);
  }

  /** Tests a policy and judges past gates with it. Changes nothing. */
  tryPolicy(
    path: PipelineRef,
    body: PolicyDraft & { proposal?: string; gates?: number },
    options?: RequestOptions,
  ): Promise<PolicyTrial> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/policy/trials';
    return this.#json('post', route, { path, body }, options);
  }

  /** The rules that count at the gates of a pipeline, in words. */
  getRules(
    path: PipelineRef,
    options?: RequestOptions,
  ): Promise<PipelineRules> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/rules';
    return this.#json('get', route, { path }, options);
  }

  /** A rule that agrees with what people decided, for somebody who approved at this gate. */
  getOffer(
    path: PipelineRef,
    query: { workflowUid: string; nodeId: string },
    options?: RequestOptions,
  ): Promise<{ isKnown: boolean; offer?: RuleOffer; actionIds?: string[] }> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/rules/offer';
    return this.#json('get', route, { path, query }, options);
  }

  /** Drafts a rule and replays past gates with it. Changes nothing. */
  previewRule(
    path: PipelineRef,
    body: RuleRequest,
    options?: RequestOptions,
  ): Promise<RuleOffer> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/rules/previews';
    return this.#json('post', route, { path, body }, options);
  }

  listRuleSuggestions(
    path: PipelineRef,
    options?: RequestOptions,
  ): Promise<RuleSuggestions> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/rules/suggestions';
    return this.#json('get', route, { path }, options);
  }

  /** Adds a suggested or previewed rule to the policy, or asks those who may. */
  takeOffer(
    path: PipelineRef,
    body: Omit<RuleRequest, 'actionId'> & { id: string; actionId?: string },
    options?: RequestOptions,
  ): Promise<{ request?: AskedApproval }> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/rules';
    return this.#json('post', route, { path, body }, options);
  }

  /** Renews, removes, resumes or keeps a team rule. */
  changeRule(
    path: PipelineRef,
    body: { rule: string; change: 'renew' | 'remove' | 'resume' | 'keep' },
    options?: RequestOptions,
  ): Promise<PipelineRules> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/rules/changes';
    return this.#json('post', route, { path, body }, options);
  }

  listWorkloads(
    query: ListWorkloadsQuery,
    options?: RequestOptions,
  ): Promise<WorkloadPage> {
    return this.#json('get', '/workloads', { query }, options);
  }

  /** Values to filter the list by. */
  listWorkloadFilters(
    query: Pick<ListWorkloadsQuery, 'archived'>,
    options?: RequestOptions,
  ): Promise<WorkloadFilters> {
    return this.#json('get', '/workloads/filters', { query }, options);
  }

  /** Without `attempt`, the current one. */
  getWorkload(
    path: WorkloadRef,
    { attempt, ...options }: RequestOptions & { attempt?: number } = {},
  ): Promise<WorkloadDetail> {
    const route = '/workloads/{cluster}/{namespace}/{name}';
    return this.#json('get', route, { path, query: { attempt } }, options);
  }

  getAttempt(
    workload: WorkloadRef,
    attempt: number,
    options?: RequestOptions,
  ): Promise<AttemptView> {
    const input = { path: { ...workload, attempt } };
    const route = '/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}';
    return this.#json('get', route, input, options);
  }

  async listArtifacts(
    workload: WorkloadRef,
    attempt: number,
    options?: RequestOptions,
  ): Promise<ArtifactView[]> {
    const input = { path: { ...workload, attempt } };
    const route =
      '/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/artifacts';
    return (await this.#json('get', route, input, options)).items;
  }

  async readArtifact(
    { workload, file, ...rest }: ArtifactRef,
    options?: RequestOptions,
  ): Promise<Blob> {
    const input = { path: { ...workload, ...rest }, query: { file } };
    const route =
      '/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/nodes/{nodeId}/artifacts/{artifact}';
    const response = await this.#send('get', route, input, options);
    try {
      return await response.blob();
    } catch {
      options?.signal?.throwIfAborted();
      // The backend checks large files while it sends them. It stops if a file differs from its recorded checksum.
      throw new ApiError(
        0,
        'The download was interrupted. Either the connection failed, or the file is no longer the one that its step stored. Try again.',
      );
    }
  }

  /** The log of a step, in parts as they come. With `follow`, it ends with the step. */
  async *readLog(
    ref: LogRef,
    query: { tail?: number; follow?: boolean },
    options?: RequestOptions,
  ): AsyncGenerator<string, void> {
    const { body } = await this.#openLog(ref, query, options);
    const reader = body?.getReader();
    const decoder = new TextDecoder();
    // The log may be silent for long, but the caller can show now that it is open.
    yield '';
    for (;;) {
      const { done, value } = (await reader?.read()) ?? { done: true };
      if (done) return;
      yield decoder.decode(value, { stream: true });
    }
  }

  /** A whole log as a file. */
  async downloadLog(ref: LogRef, options?: RequestOptions): Promise<Blob> {
    return (await this.#openLog(ref, { download: true }, options)).blob();
  }

  /** A dry run: what `launch` would create, and why it would fail. */
  async previewLaunch(
    body: LaunchRequest,
    options: OnceOptions,
  ): Promise<LaunchPreview> {
    const input = { query: { dryRun: true }, body };
    const answer = await this.#json('post', '/workloads', input, options);
    return answer as LaunchPreview;
  }

  async launch(
    body: LaunchRequest,
    options: OnceOptions,
  ): Promise<WorkloadDetail> {
    const answer = await this.#json('post', '/workloads', { body }, options);
    return answer as WorkloadDetail;
  }

  /** Everything about one gate. */
  getGate(
    workload: WorkloadRef,
    { attempt, nodeId }: { attempt: number; nodeId: string },
    options?: RequestOptions,
  ): Promise<GateDossier> {
    const input = { path: { ...workload, attempt, nodeId } };
    const route =
      '/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/gates/{nodeId}';
    return this.#json('get', route, input, options);
  }

  /** What the agent proposed when a gate opened. `digest` is the gate's `proposalDigest`. */
  getProposal(
    workload: WorkloadRef,
    { attempt, digest }: { attempt: number; digest: string },
    options?: RequestOptions,
  ): Promise<Proposal> {
    const input = { path: { ...workload, attempt, digest } };
    const route =
      '/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/proposals/{digest}';
    return this.#json('get', route, input, options);
  }

  /** What the steps of an attempt say that they have done. */
  async listResults(
    workload: WorkloadRef,
    attempt: number,
    options?: RequestOptions,
  ): Promise<StepResult[]> {
    const input = { path: { ...workload, attempt } };
    const route =
      '/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/results';
    return (await this.#json('get', route, input, options)).items;
  }

  /** The signed record of a decided gate, as a file for auditors. */
  async downloadAttestation(
    workload: WorkloadRef,
    { attempt, nodeId }: { attempt: number; nodeId: string },
    options?: RequestOptions,
  ): Promise<Blob> {
    const input = { path: { ...workload, attempt, nodeId } };
    const route =
      '/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/gates/{nodeId}/attestation';
    return (await this.#send('get', route, input, options)).blob();
  }

  /** The public keys of signed records, the current one first. Empty if the portal signs none. */
  async listSigningKeys(options?: RequestOptions): Promise<SigningKey[]> {
    return (await this.#json('get', '/signing-keys', {}, options)).items;
  }

  /** Records the decision of the caller at a gate. */
  decide(
    workload: WorkloadRef,
    nodeId: string,
    body: DecisionRequest,
    options: OnceOptions,
  ): Promise<DecisionView> {
    const input = { path: { ...workload, nodeId }, body };
    const route =
      '/workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/decisions';
    return this.#json('post', route, input, options);
  }

  /** Lets the portal run the approved actions that wait, with the rights of the caller. */
  continueActions(
    workload: WorkloadRef,
    nodeId: string,
    options?: RequestOptions,
  ): Promise<RequestResult> {
    const route =
      '/workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/continuations';
    const path = { ...workload, nodeId };
    return this.#json('post', route, { path }, options);
  }

  /** Asks people or the policy. */
  async requestApproval(
    body: ApprovalRequest,
    options: OnceOptions,
  ): Promise<ApprovalReceipt> {
    const answer = await this.#json('post', '/approvals', { body }, options);
    return answer as ApprovalReceipt;
  }

  /** A dry run: who would decide, and why the request would fail. */
  async previewApproval(
    body: ApprovalRequest,
    options: OnceOptions,
  ): Promise<LaunchPreview> {
    const input = { query: { dryRun: true }, body };
    const answer = await this.#json('post', '/approvals', input, options);
    return answer as LaunchPreview;
  }

  /** How a request stands, by its id or by its workload. */
  getApproval(
    asked: string | WorkloadRef,
    options?: RequestOptions,
  ): Promise<Approval> {
    const route = '/workloads/{cluster}/{namespace}/{name}/approval';
    return typeof asked === 'string'
      ? this.#json('get', '/approvals/{id}', { path: { id: asked } }, options)
      : this.#json('get', route, { path: asked }, options);
  }

  /** Like `getApproval`, but waits up to `seconds` (at most 25) for the final answer. */
  waitForApproval(
    id: string,
    seconds: number,
    options?: RequestOptions,
  ): Promise<Approval> {
    const input = { path: { id }, query: { wait: seconds } };
    return this.#json('get', '/approvals/{id}', input, options);
  }

  /** Withdraws a request. `isStopped` is false in the answer if it had already ended. */
  withdrawApproval(id: string, options?: RequestOptions): Promise<Approval> {
    return this.#json('delete', '/approvals/{id}', { path: { id } }, options);
  }

  /** Reminds those who can decide at a gate. Only the requester of the run may. */
  remindApprovers(
    workload: WorkloadRef,
    nodeId: string,
    options?: RequestOptions,
  ): Promise<RequestResult> {
    const route =
      '/workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/reminders';
    return this.#json(
      'post',
      route,
      { path: { ...workload, nodeId } },
      options,
    );
  }

  /** Asks for another attempt. */
  runAgain(
    path: WorkloadRef,
    body: RunAgainRequest,
    options?: RequestOptions,
  ): Promise<RequestResult> {
    const route = '/workloads/{cluster}/{namespace}/{name}/run-again';
    return this.#json('post', route, { path, body }, options);
  }

  stopRun(
    path: WorkloadRef,
    body: StopRunRequest,
    options?: RequestOptions,
  ): Promise<RequestResult> {
    const route = '/workloads/{cluster}/{namespace}/{name}/stop';
    return this.#json('post', route, { path, body }, options);
  }

  /** Deletes the workload only if it has this uid. */
  deleteWorkload(
    path: WorkloadRef,
    uid: string,
    options?: RequestOptions,
  ): Promise<RequestResult> {
    const route = '/workloads/{cluster}/{namespace}/{name}';
    return this.#json('delete', route, { path, query: { uid } }, options);
  }

  /** What Kubernetes and Argo reported about an attempt, newest first. */
  async listEvents(
    workload: WorkloadRef,
    attempt: number,
    options?: RequestOptions,
  ): Promise<RunEvent[]> {
    const input = { path: { ...workload, attempt } };
    const route =
      '/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/events';
    return (await this.#json('get', route, input, options)).items;
  }

  listSchedules(
    query: ListSchedulesQuery,
    options?: RequestOptions,
  ): Promise<SchedulePage> {
    return this.#json('get', '/schedules', { query }, options);
  }

  getSchedule(
    path: ScheduleRef,
    options?: RequestOptions,
  ): Promise<ScheduleView> {
    const route = '/schedules/{cluster}/{namespace}/{name}';
    return this.#json('get', route, { path }, options);
  }

  createSchedule(
    body: ScheduleRequest,
    options?: RequestOptions & { idempotencyKey?: string },
  ): Promise<ScheduleView> {
    return this.#json('post', '/schedules', { body }, options);
  }

  changeSchedule(
    path: ScheduleRef,
    body: ScheduleChange,
    options?: RequestOptions,
  ): Promise<ScheduleView> {
    const route = '/schedules/{cluster}/{namespace}/{name}';
    return this.#json('patch', route, { path, body }, options);
  }

  /** Launches the workload of a schedule now. Fails if the schedule has another `generation` now. */
  runSchedule(
    path: ScheduleRef,
    body: Pick<ScheduleChange, 'generation'>,
    options: OnceOptions,
  ): Promise<WorkloadDetail> {
    const route = '/schedules/{cluster}/{namespace}/{name}/runs';
    return this.#json('post', route, { path, body }, options);
  }

  /** Deletes the schedule only if it has this uid. */
  deleteSchedule(
    path: ScheduleRef,
    uid: string,
    options?: RequestOptions,
  ): Promise<RequestResult> {
    const route = '/schedules/{cluster}/{namespace}/{name}';
    return this.#json('delete', route, { path, query: { uid } }, options);
  }

  /** The batches that the caller created, newest first. With `all`, also those of others. */
  listBatches(
    query: { cursor?: string; limit?: number; all?: boolean },
    options?: RequestOptions,
  ): Promise<BatchPage> {
    return this.#json('get', '/batches', { query }, options);
  }

  /** Launches one workload for each target. */
  createBatch(body: BatchRequest, options: OnceOptions): Promise<Batch> {
    return this.#json('post', '/batches', { body }, options);
  }

  getBatch(id: string, options?: RequestOptions): Promise<Batch> {
    return this.#json('get', '/batches/{id}', { path: { id } }, options);
  }

  /** Launches the remaining targets, retries the failed ones, or stops the unfinished ones. */
  controlBatch(
    id: string,
    action: 'launch' | 'retry' | 'stop',
    options?: RequestOptions,
  ): Promise<Batch> {
    const path = { id, action };
    return this.#json('post', '/batches/{id}/{action}', { path }, options);
  }

  /** Launches these targets of a batch, or runs them again. */
  runBatchTargets(
    id: string,
    targets: string[],
    options?: RequestOptions,
  ): Promise<Batch> {
    const request = { path: { id }, body: { targets } };
    return this.#json('post', '/batches/{id}/targets/run', request, options);
  }

  remindBatchApprovers(
    id: string,
    options?: RequestOptions,
  ): Promise<RequestResult> {
    return this.#json(
      'post',
      '/batches/{id}/gates/reminders',
      { path: { id } },
      options,
    );
  }

  /** The pull requests that runs opened for a catalog entity. */
  listPullRequests(
    target: string,
    options?: RequestOptions,
  ): Promise<{ items: TargetPullRequest[] }> {
    return this.#json('get', '/pull-requests', { query: { target } }, options);
  }

  /** Asks the backend to read these pull requests from their Git servers soon. */
  refreshPullRequests(
    urls: string[],
    options?: RequestOptions,
  ): Promise<RequestResult> {
    return this.#json(
      'post',
      '/pull-requests/refresh',
      { body: { urls } },
      options,
    );
  }

  /** The stops in force that concern the caller, and those released in the last 7 days. */
  listEmergencyStops(options?: RequestOptions): Promise<EmergencyStopList> {
    return this.#json('get', '/emergency-stops', {}, options);
  }

  /** When it resolves, nothing starts in the scope any more. */
  createEmergencyStop(
    body: EmergencyStopRequest,
    options?: RequestOptions,
  ): Promise<EmergencyStop> {
    return this.#json('post', '/emergency-stops', { body }, options);
  }

  /** Restarts nothing. */
  releaseEmergencyStop(
    id: string,
    options?: RequestOptions,
  ): Promise<EmergencyStop> {
    const route = '/emergency-stops/{id}/release';
    return this.#json('post', route, { path: { id } }, options);
  }

  /** The approvals that an emergency stop holds. */
  listHeldApprovals(
    id: string,
    query: { received?: boolean; cursor?: string; limit?: number },
    options?: RequestOptions,
  ): Promise<HeldApprovalPage> {
    const route = '/emergency-stops/{id}/approvals';
    return this.#json('get', route, { path: { id }, query }, options);
  }

  /** Revokes approvals that an emergency stop holds. It can't be undone. */
  revokeHeldApprovals(
    id: string,
    body: RevocationRequest,
    options?: RequestOptions,
  ): Promise<RevocationResult> {
    const route = '/emergency-stops/{id}/revocations';
    return this.#json('post', route, { path: { id }, body }, options);
  }

  /** The runs that an emergency stop ended. */
  listStoppedWorkloads(
    id: string,
    query: { cursor?: string; limit?: number },
    options?: RequestOptions,
  ): Promise<WorkloadPage> {
    const route = '/emergency-stops/{id}/workloads';
    return this.#json('get', route, { path: { id }, query }, options);
  }

  #openLog(
    { workload, container, ...rest }: LogRef,
    query: { tail?: number; follow?: boolean; download?: boolean },
    options?: RequestOptions,
  ): Promise<Response> {
    const path = { ...workload, ...rest };
    const input = { path, query: { container, ...query } };
    const route =
      '/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/nodes/{nodeId}/log';
    return this.#send('get', route, input, options);
  }

  async #json<P extends Path, M extends Method>(
    method: M,
    path: P,
    input: Input<P, M>,
    options?: RequestOptions,
  ): Promise<Output<P, M>> {
    const response = await this.#send(method, path, input, options);
    return response.json();
  }

  async #send<P extends Path, M extends Method>(
    method: M,
    path: P,
    input: Input<P, M>,
    options: Partial<OnceOptions> = {},
  ): Promise<Response> {
    const { discoveryApi, fetchApi = globalThis } = this.#options;
    const { signal, token, idempotencyKey } = options;
    const baseUrl = await discoveryApi.getBaseUrl(PLUGIN_ID);
    const url = `${baseUrl}${pathOf(path, input)}`;
    const request = {
      method: method.toUpperCase(),
      signal,
      headers: {
        ...(token && { Authorization: `Bearer ${token}` }),
        ...(idempotencyKey && { 'Idempotency-Key': idempotencyKey }),
        ...(input.body && { 'Content-Type': 'application/json' }),
      },
      body: input.body && JSON.stringify(input.body),
    };
    const response = await fetchApi.fetch(url, request).catch(error => {
      signal?.throwIfAborted();
      throw noAnswer(url, error);
    });
    if (!response.ok) throw await refusal(response);
    return response;
  }
}

/** What pages and tests need of the client. Fakes implement it. @public */
export type AgentWorkloadsApi = Pick<
  AgentWorkloadsClient,
  keyof AgentWorkloadsClient
>;
