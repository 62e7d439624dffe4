import type {
  Approval,
  ApprovalReceipt,
  ApprovalRequest,
  AskedApproval,
  ArtifactQuery,
  ArtifactView,
  AttemptView,
  Batch,
  BatchPage,
  BatchRequest,
  TargetPullRequest,
  ClusterView,
  DecidedGate,
  ShownGateState,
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
  GatePreview,
  EnvironmentDetail,
  EnvironmentTrial,
  NetworkPreview,
  EnvironmentRemoval,
  EntityWorkloads,
  EntityWorkloadsQuery,
  EnvironmentList,
  ListEnvironmentsQuery,
  Gap,
  LaunchPreview,
  WorkloadLaunch,
  LintProblem,
  ListPipelinesQuery,
  ListSchedulesQuery,
  ListWorkloadsQuery,
  ArgoNamespacePlan,
  ArgoNamespaceRequest,
  ArgoNamespaceResult,
  ManifestRequest,
  ManifestResult,
  ObjectKey,
  ObjectReadiness,
  PipelineActivityList,
  PipelinePolicy,
  PipelineView,
  PipelineChangePreview,
  PipelineContainerList,
  PipelineRemoval,
  PipelineRules,
  PolicyDraft,
  RuleOffer,
  RuleRequest,
  RuleSuggestions,
  PolicyTrial,
  Proposal,
  RequestResult,
  RetryPreview,
  RetryRequest,
  RunAgainPreview,
  RunAgainRequest,
  RunEvent,
  ScheduleChange,
  BackfillList,
  BackfillRequest,
  BackfillView,
  CronWorkflowPage,
  CronWorkflowRunPreview,
  CronWorkflowSuspension,
  CronWorkflowView,
  JobDismissal,
  JobPage,
  JobRef,
  JobTimeList,
  JobView,
  ListCronWorkflowsQuery,
  ListJobsQuery,
  ListJobTimesQuery,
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

/**
 * A list response. `incomplete` names the sources that the backend couldn't read, whose items may be missing.
 * @public
 */
export interface Listed<T> {
  /** The items from all sources that the backend could read. */
  items: T[];
  /** The sources that the backend couldn't read. Empty if `items` is complete. */
  incomplete: Gap[];
}

/**
 * Identifies an environment, which is a Kubernetes namespace that is set up to run pipelines, by its cluster and
 * namespace.
 * @public
 */
export type EnvironmentRef = { cluster: string; namespace: string };

/** Identifies a workload. Without `uid`, it refers to the newest workload with this name. @public */
export type WorkloadRef = EnvironmentRef & { name: string; uid?: string };

/** Identifies a schedule, which launches workloads at set times, by its cluster, namespace and name. @public */
export type ScheduleRef = EnvironmentRef & { name: string };

/**
 * Identifies a pipeline, which is an Argo template that workloads run, by its cluster, namespace and name.
 * @public
 */
export type PipelineRef = EnvironmentRef & { name: string };

/**
 * Identifies a file that a step stored during a workload's run, by the workload, attempt number, step and Argo
 * artifact name.
 * @public
 */
export interface ArtifactRef {
  /** The workload whose run stored the file. */
  workload: WorkloadRef;
  /** The number of the attempt, starting at 1. Each rerun is a new attempt. */
  attempt: number;
  /** The Argo node ID of the step that stored the file. */
  nodeId: string;
  /** The name of the step's output artifact in Argo. */
  artifact: string;
  /** The path of the file inside a directory artifact or an archive. Omit it for a single file, or the archive itself. */
  file?: string;
}

/** Identifies the log of a step. @public */
export interface LogRef {
  /** The workload whose run contains the step. */
  workload: WorkloadRef;
  /** The number of the attempt, starting at 1. Each rerun is a new attempt. */
  attempt: number;
  /** The Argo node ID of a step, or of one of its retries. */
  nodeId: string;
  /** The container whose log is read. Default: `main`. */
  container?: string;
}

/** Options that every client method accepts. @public */
export interface RequestOptions {
  /** Cancels the request. */
  signal?: AbortSignal;
  /** The caller's Backstage token, for calls from a backend. In a browser, `fetchApi` adds it. */
  token?: string;
}

/**
 * Options for requests that must take effect only once, such as launching a workload. Send the same `idempotencyKey`
 * with every retry.
 * @public
 */
export interface OnceOptions extends RequestOptions {
  /** Identifies the operation. Send the same key with every retry. */
  idempotencyKey: string;
}

/**
 * Options for {@link AgentWorkloadsClient}. Both Backstage's frontend APIs and its backend services can be
 * passed.
 * @public
 */
export interface ClientOptions {
  /** Finds the backend plugin's base URL. Pass Backstage's discovery API, or its discovery service in a backend. */
  discoveryApi: { getBaseUrl(pluginId: string): Promise<string> };
  /** Sends the HTTP requests. Default: the global `fetch`. */
  fetchApi?: { fetch: typeof fetch };
}

/**
 * A client for the Agent Workloads REST API, for browsers and backends. A failed request rejects with an
 * {@link ApiError}, and a cancelled one with its signal's reason.
 * @public
 */
export class AgentWorkloadsClient {
  readonly #options: ClientOptions;

  constructor(options: ClientOptions) {
    this.#options = options;
  }

  /** Lists the configured clusters. A `summary` leaves out their namespaces. */
  async listClusters(
    options?: RequestOptions & { summary?: boolean },
  ): Promise<ClusterView[]> {
    const query = { summary: options?.summary };
    return (await this.#json('get', '/clusters', { query }, options)).items;
  }

  /** Returns the results of the installation checks, with instructions to fix failures. */
  getSetup(options?: RequestOptions): Promise<SetupReport> {
    return this.#json('get', '/setup', {}, options);
  }

  /** Lists the pipelines that the caller can see. With a `limit`, `total` counts all that match the query. */
  listPipelines(
    options?: RequestOptions & { query?: ListPipelinesQuery },
  ): Promise<Listed<PipelineView> & { total?: number }> {
    return this.#json('get', '/pipelines', { query: options?.query }, options);
  }

  /** Lists the unfinished runs and latest results of up to 30 pipelines. */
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

  /** Lists the latest workloads of a catalog entity. Those that wait come first. */
  listEntityWorkloads(
    query: EntityWorkloadsQuery,
    options?: RequestOptions,
  ): Promise<EntityWorkloads> {
    return this.#json('get', '/workloads/by-entity', { query }, options);
  }

  /** Lists the environments that the caller can see. With a `limit`, `total` counts all that match the query. */
  listEnvironments(
    options?: RequestOptions & { query?: ListEnvironmentsQuery },
  ): Promise<EnvironmentList> {
    const query = options?.query;
    return this.#json('get', '/environments', { query }, options);
  }

  /** Returns the current configuration and health checks of an environment. */
  getEnvironment(
    { platformValues, ...path }: EnvironmentRef & { platformValues?: string[] },
    options?: RequestOptions,
  ): Promise<EnvironmentDetail> {
    const route = '/environments/{cluster}/{namespace}';
    return this.#json(
      'get',
      route,
      { path, query: { platformValues } },
      options,
    );
  }

  /** Repeats the preparation of an environment's S3 bucket and database. */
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

  /** Lists the images and commands of a pipeline's steps. */
  listPipelineContainers(
    path: PipelineRef,
    options?: RequestOptions,
  ): Promise<PipelineContainerList> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/containers';
    return this.#json('get', route, { path }, options);
  }

  /** Lists the runs and schedules that are affected if the pipeline's form is submitted with these values. */
  previewPipelineChange(
    path: PipelineRef,
    body: Pick<TemplateForm, 'answers'>,
    options?: RequestOptions,
  ): Promise<PipelineChangePreview> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/form/previews';
    return this.#json('post', route, { path, body }, options);
  }

  /** Returns an existing pipeline as form values of the "New pipeline" template. */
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

  /** Reports what applying the manifests would change, without changing anything. */
  planManifests(
    cluster: string,
    body: ManifestRequest,
    options?: RequestOptions,
  ): Promise<ManifestResult> {
    const input = { path: { cluster }, body };
    const route = '/clusters/{cluster}/manifests/plan';
    return this.#json('post', route, input, options);
  }

  /** The manifests of a new namespace for a team's Argo workflows. Fails if its name is taken, or fits no pattern. */
  planArgoNamespace(
    cluster: string,
    body: ArgoNamespaceRequest,
    options?: RequestOptions,
  ): Promise<ArgoNamespacePlan> {
    const route = '/clusters/{cluster}/argo-namespaces/plan';
    return this.#json('post', route, { path: { cluster }, body }, options);
  }

  /** Creates a namespace for a team's Argo workflows, and waits until it is connected. */
  createArgoNamespace(
    cluster: string,
    body: ArgoNamespaceRequest,
    options?: RequestOptions,
  ): Promise<ArgoNamespaceResult> {
    const route = '/clusters/{cluster}/argo-namespaces';
    return this.#json('post', route, { path: { cluster }, body }, options);
  }

  /** Applies manifests with server-side apply. `complete` is false in the result if an object failed. */
  applyManifests(
    cluster: string,
    body: ManifestRequest,
    options?: RequestOptions,
  ): Promise<ManifestResult> {
    const input = { path: { cluster }, body };
    const route = '/clusters/{cluster}/manifests/apply';
    return this.#json('post', route, input, options);
  }

  /** Returns the readiness of applied objects. */
  async readManifestStatus(
    cluster: string,
    objects: ObjectKey[],
    options?: RequestOptions,
  ): Promise<ObjectReadiness[]> {
    const input = { path: { cluster }, body: { objects } };
    const route = '/clusters/{cluster}/manifests/status';
    return (await this.#json('post', route, input, options)).items;
  }

  /** Lints a WorkflowTemplate, and returns its errors and warnings. */
  async lintPipeline(
    cluster: string,
    body: { manifest: Record<string, unknown>; namespace?: string },
    options?: RequestOptions,
  ): Promise<LintProblem[]> {
    const input = { path: { cluster }, body };
    const route = '/clusters/{cluster}/pipelines/lint';
    return (await this.#json('post', route, input, options)).problems;
  }

  /** Lists the gates that have ended, newest first. */
  listDecidedGates(
    query: {
      cursor?: string;
      cluster?: string;
      namespace?: string;
      pipeline?: string;
      by?: string;
      shown?: ShownGateState[];
      q?: string;
      withRuns?: boolean;
    },
    options?: RequestOptions,
  ): Promise<{ items: DecidedGate[]; nextCursor?: string }> {
    return this.#json('get', '/gates/decided', { query }, options);
  }

  /** Returns gate outcome statistics for the given number of past days. */
  getGateReport(
    query: { days: number },
    options?: RequestOptions,
  ): Promise<GateReport> {
    return this.#json('get', '/gates/report', { query }, options);
  }

  /** Returns run counts, model cost and gate outcomes for a seven-day period. */
  getInsights(
    query: { weeksAgo?: number } = {},
    options?: RequestOptions,
  ): Promise<Insights> {
    return this.#json('get', '/insights', { query }, options);
  }

  /** Returns a pipeline's own Rego policy. */
  getPolicy(
    path: PipelineRef,
    options?: RequestOptions,
  ): Promise<PipelinePolicy> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/policy';
    return this.#json('get', route, { path }, options);
  }

  /** Saves a pipeline's policy. Fails if it has changed since `version` was read. */
  putPolicy(
    path: PipelineRef,
    body: PolicyDraft & Pick<PipelinePolicy, 'version'>,
    options?: RequestOptions,
  ): Promise<PipelinePolicy> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/policy';
    return this.#json('put', route, { path, body }, options);
  }

  /** Confirms a policy that needs a review after an upgrade (`upgradeReview`), so that it can auto-approve again. */
  confirmPolicy(
    path: PipelineRef,
    body: Pick<PipelinePolicy, 'version'>,
    options?: RequestOptions,
  ): Promise<PipelinePolicy> {
    const route =
      '/pipelines/{cluster}/{namespace}/{name}/policy/confirmations';
    return this.#json('post', route, { path, body }, options);
  }

  /** Runs a draft policy's tests and replays past gates with it, without saving it. */
  tryPolicy(
    path: PipelineRef,
    body: PolicyDraft & { proposal?: string; gates?: number },
    options?: RequestOptions,
  ): Promise<PolicyTrial> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/policy/trials';
    return this.#json('post', route, { path, body }, options);
  }

  /** Returns a readable summary of the rules that apply at a pipeline's gates. */
  getRules(
    path: PipelineRef,
    options?: RequestOptions,
  ): Promise<PipelineRules> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/rules';
    return this.#json('get', route, { path }, options);
  }

  /** Suggests an auto-approval rule, based on past decisions, to a user who approved at this gate. */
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

  /** Lists a pipeline's most often decided kinds of action, and whether a rule is suggested for each. */
  listRuleSuggestions(
    path: PipelineRef,
    options?: RequestOptions,
  ): Promise<RuleSuggestions> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/rules/suggestions';
    return this.#json('get', route, { path }, options);
  }

  /**
   * Adds a suggested or previewed rule to the policy. If the caller may not govern the pipeline, requests
   * approval for the rule instead.
   */
  takeOffer(
    path: PipelineRef,
    body: Omit<RuleRequest, 'actionId'> & { id: string; actionId?: string },
    options?: RequestOptions,
  ): Promise<{ request?: AskedApproval }> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/rules';
    return this.#json('post', route, { path, body }, options);
  }

  /** Renews, removes, resumes or keeps an auto-approval rule. */
  changeRule(
    path: PipelineRef,
    body: { rule: string; change: 'renew' | 'remove' | 'resume' | 'keep' },
    options?: RequestOptions,
  ): Promise<PipelineRules> {
    const route = '/pipelines/{cluster}/{namespace}/{name}/rules/changes';
    return this.#json('post', route, { path, body }, options);
  }

  /** Returns one page of the workloads that the caller may read. */
  listWorkloads(
    query: ListWorkloadsQuery,
    options?: RequestOptions,
  ): Promise<WorkloadPage> {
    return this.#json('get', '/workloads', { query }, options);
  }

  /** Returns the waiting gates of up to 25 workloads, in the same order. */
  async listGatePreviews(
    refs: readonly WorkloadRef[],
    options?: RequestOptions & { summary?: boolean },
  ): Promise<GatePreview[]> {
    const workloads = refs
      .map(({ cluster, namespace, name }) => `${cluster}/${namespace}/${name}`)
      .join(',');
    const query = { workloads, summary: options?.summary };
    return (await this.#json('get', '/gates/previews', { query }, options))
      .items;
  }

  /** Returns the values by which the workload list can be filtered. */
  listWorkloadFilters(
    query: { archived?: boolean; text?: string; limit?: number },
    options?: RequestOptions,
  ): Promise<WorkloadFilters> {
    return this.#json('get', '/workloads/filters', { query }, options);
  }

  /** Returns the details of a workload for the given attempt, by default the current one. */
  getWorkload(
    path: WorkloadRef,
    { attempt, ...options }: RequestOptions & { attempt?: number } = {},
  ): Promise<WorkloadDetail> {
    const route = '/workloads/{cluster}/{namespace}/{name}';
    return this.#json('get', route, { path, query: { attempt } }, options);
  }

  /** Returns one attempt of a workload, with its steps. */
  getAttempt(
    workload: WorkloadRef,
    attempt: number,
    options?: RequestOptions,
  ): Promise<AttemptView> {
    const input = { path: { ...workload, attempt } };
    const route = '/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}';
    return this.#json('get', route, input, options);
  }

  /** Lists the files that the steps of an attempt stored. */
  async listArtifacts(
    workload: WorkloadRef,
    attempt: number,
    options?: RequestOptions & ArtifactQuery,
  ): Promise<ArtifactView[]> {
    const { nodeId, artifact, unpack } = options ?? {};
    const query = { nodeId, artifact, unpack };
    const input = { path: { ...workload, attempt }, query };
    const route =
      '/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/artifacts';
    return (await this.#json('get', route, input, options)).items;
  }

  /** Downloads a file that a step stored. It is exact, unless `masked` asks for a text without its secrets. */
  async readArtifact(
    { workload, file, ...rest }: ArtifactRef,
    options?: RequestOptions & { masked?: boolean },
  ): Promise<Blob> {
    const query = { file, masked: options?.masked };
    const input = { path: { ...workload, ...rest }, query };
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

  /** Streams a step's log in chunks. With `follow`, the stream stays open until the step ends. */
  async *readLog(
    ref: LogRef,
    query: { tail?: number; follow?: boolean; shorten?: boolean },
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

  /** Downloads a step's complete log. */
  async downloadLog(ref: LogRef, options?: RequestOptions): Promise<Blob> {
    return (await this.#openLog(ref, { download: true }, options)).blob();
  }

  /** Performs a dry run of `launch`, and returns any problems that would prevent it. */
  async previewLaunch(
    body: WorkloadLaunch,
    options: OnceOptions,
  ): Promise<LaunchPreview> {
    const input = { query: { dryRun: true }, body };
    const answer = await this.#json('post', '/workloads', input, options);
    return answer as LaunchPreview;
  }

  /** Launches a workload, and returns without waiting for its run. */
  async launch(
    body: WorkloadLaunch,
    options: OnceOptions,
  ): Promise<WorkloadDetail> {
    const answer = await this.#json('post', '/workloads', { body }, options);
    return answer as WorkloadDetail;
  }

  /** Returns a gate with the details that approvers review, including the proposal. */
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

  /** Returns the proposal as it was when a gate opened. `digest` is the gate's `proposalDigest`. */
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

  /** Lists the results that the steps of an attempt reported. */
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

  /** Downloads the signed audit record of a decided gate. */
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

  /** Lists the public keys that verify audit records, the current one first. Empty if signing isn't configured. */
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

  /** Continues a gate's paused Backstage actions with the caller's permissions. */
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

  /** Creates an approval request, which the policy or approvers decide. */
  async requestApproval(
    body: ApprovalRequest,
    options: OnceOptions,
  ): Promise<ApprovalReceipt> {
    const answer = await this.#json('post', '/approvals', { body }, options);
    return answer as ApprovalReceipt;
  }

  /** Performs a dry run of `requestApproval`, and returns who would decide and any problems. */
  async previewApproval(
    body: ApprovalRequest,
    options: OnceOptions,
  ): Promise<LaunchPreview> {
    const input = { query: { dryRun: true }, body };
    const answer = await this.#json('post', '/approvals', input, options);
    return answer as LaunchPreview;
  }

  /** Returns the current state of an approval request, given its ID or its workload. */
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

  /** Withdraws an approval request. `isStopped` is false in the response if it had already ended. */
  withdrawApproval(id: string, options?: RequestOptions): Promise<Approval> {
    return this.#json('delete', '/approvals/{id}', { path: { id } }, options);
  }

  /** Sends a reminder to a gate's approvers. Only the run's requester may call it. */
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

  /** Says what to check before a workload runs again with the same values. */
  previewRunAgain(
    path: WorkloadRef,
    options?: RequestOptions,
  ): Promise<RunAgainPreview> {
    const route = '/workloads/{cluster}/{namespace}/{name}/run-again';
    return this.#json('get', route, { path }, options);
  }

  /** Requests another attempt of a workload. */
  runAgain(
    path: WorkloadRef,
    body: RunAgainRequest,
    options?: RequestOptions & { idempotencyKey?: string },
  ): Promise<RequestResult> {
    const route = '/workloads/{cluster}/{namespace}/{name}/run-again';
    return this.#json('post', route, { path, body }, options);
  }

  /** Says what a retry would run, or why it would be refused. */
  previewRetry(
    path: WorkloadRef,
    options?: RequestOptions,
  ): Promise<RetryPreview> {
    const route = '/workloads/{cluster}/{namespace}/{name}/retry';
    return this.#json('get', route, { path }, options);
  }

  /** Retries a run from its failed steps, as the next attempt. */
  retryRun(
    path: WorkloadRef,
    body: RetryRequest,
    options?: RequestOptions,
  ): Promise<RequestResult> {
    const route = '/workloads/{cluster}/{namespace}/{name}/retry';
    return this.#json('post', route, { path, body }, options);
  }

  /** Requests that a workload's run be stopped. */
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

  /** Lists the Kubernetes and Argo events of an attempt, newest first. */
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

  /** Returns one page of schedules. */
  listSchedules(
    query: ListSchedulesQuery,
    options?: RequestOptions,
  ): Promise<SchedulePage> {
    return this.#json('get', '/schedules', { query }, options);
  }

  /** Returns one schedule. */
  getSchedule(
    path: ScheduleRef,
    options?: RequestOptions,
  ): Promise<ScheduleView> {
    const route = '/schedules/{cluster}/{namespace}/{name}';
    return this.#json('get', route, { path }, options);
  }

  /** Returns one page of the schedules and CronWorkflows, with their states. */
  listJobs(query: ListJobsQuery, options?: RequestOptions): Promise<JobPage> {
    return this.#json('get', '/jobs', { query }, options);
  }

  /** Returns one job, with its state. */
  getJob(path: JobRef, options?: RequestOptions): Promise<JobView> {
    const route = '/jobs/{cluster}/{namespace}/{kind}/{name}';
    return this.#json('get', route, { path }, options);
  }

  /** Returns the past times of a job's schedule, and what became of each. */
  listJobTimes(
    path: JobRef,
    query: ListJobTimesQuery,
    options?: RequestOptions,
  ): Promise<JobTimeList> {
    const route = '/jobs/{cluster}/{namespace}/{kind}/{name}/times';
    return this.#json('get', route, { path, query }, options);
  }

  /** Marks a job's missing times or failed runs as no longer needed. */
  dismissJobFailures(
    path: JobRef,
    body: JobDismissal,
    options?: RequestOptions,
  ): Promise<RequestResult> {
    const route = '/jobs/{cluster}/{namespace}/{kind}/{name}/dismissals';
    return this.#json('post', route, { path, body }, options);
  }

  /** Returns one page of the Argo CronWorkflows in connected namespaces. */
  listCronWorkflows(
    query: ListCronWorkflowsQuery,
    options?: RequestOptions,
  ): Promise<CronWorkflowPage> {
    return this.#json('get', '/cron-workflows', { query }, options);
  }

  /** Returns one Argo CronWorkflow, with its values. */
  getCronWorkflow(
    path: ScheduleRef,
    options?: RequestOptions,
  ): Promise<CronWorkflowView> {
    const route = '/cron-workflows/{cluster}/{namespace}/{name}';
    return this.#json('get', route, { path }, options);
  }

  /** Starts a run of an Argo CronWorkflow. The caller must be one of its namespace's operators. */
  runCronWorkflow(
    path: ScheduleRef,
    options: OnceOptions,
  ): Promise<RequestResult> {
    const route = '/cron-workflows/{cluster}/{namespace}/{name}/runs';
    return this.#json('post', route, { path }, options);
  }

  /** Returns what to check before a CronWorkflow runs outside its schedule. */
  previewCronWorkflowRun(
    path: ScheduleRef,
    options?: RequestOptions,
  ): Promise<CronWorkflowRunPreview> {
    const route = '/cron-workflows/{cluster}/{namespace}/{name}/run-preview';
    return this.#json('get', route, { path }, options);
  }

  /** Returns the latest backfills of a CronWorkflow, with their progress. */
  listCronWorkflowBackfills(
    path: ScheduleRef,
    options?: RequestOptions,
  ): Promise<BackfillList> {
    const route = '/cron-workflows/{cluster}/{namespace}/{name}/backfills';
    return this.#json('get', route, { path }, options);
  }

  /** Runs a CronWorkflow for past times of its schedule, one at a time. The caller must be one of its namespace's operators. */
  backfillCronWorkflow(
    path: ScheduleRef,
    body: BackfillRequest,
    options: OnceOptions,
  ): Promise<BackfillView> {
    const route = '/cron-workflows/{cluster}/{namespace}/{name}/backfills';
    return this.#json('post', route, { path, body }, options);
  }

  /** Starts no further time of a backfill. Its active run continues. */
  stopCronWorkflowBackfill(
    path: ScheduleRef & { id: string },
    options?: RequestOptions,
  ): Promise<RequestResult> {
    const route =
      '/cron-workflows/{cluster}/{namespace}/{name}/backfills/{id}/stop';
    return this.#json('post', route, { path }, options);
  }

  /** Suspends or resumes an Argo CronWorkflow. The caller must be one of its namespace's operators. */
  setCronWorkflowSuspension(
    path: ScheduleRef,
    body: CronWorkflowSuspension,
    options?: RequestOptions,
  ): Promise<RequestResult> {
    const route = '/cron-workflows/{cluster}/{namespace}/{name}/suspension';
    return this.#json('put', route, { path, body }, options);
  }

  /** Creates a schedule that launches workloads at set times. */
  createSchedule(
    body: ScheduleRequest,
    options?: RequestOptions & { idempotencyKey?: string },
  ): Promise<ScheduleView> {
    return this.#json('post', '/schedules', { body }, options);
  }

  /** Replaces a schedule's timing, and optionally what it launches. Changing only the timing keeps its requester. */
  changeSchedule(
    path: ScheduleRef,
    body: ScheduleChange,
    options?: RequestOptions,
  ): Promise<ScheduleView> {
    const route = '/schedules/{cluster}/{namespace}/{name}';
    return this.#json('patch', route, { path, body }, options);
  }

  /** Launches a schedule's workload immediately. Fails if the schedule has changed since `generation` was read. */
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

  /** Returns a batch with the state of its targets. */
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

  /** Sends a reminder to the approvers of a batch's waiting gates. */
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

  /** Lists the emergency stops that affect the caller: active ones, and those released in the last 7 days. */
  listEmergencyStops(options?: RequestOptions): Promise<EmergencyStopList> {
    return this.#json('get', '/emergency-stops', {}, options);
  }

  /** Starts an emergency stop. Once the promise resolves, no new work starts in its scope. */
  createEmergencyStop(
    body: EmergencyStopRequest,
    options?: RequestOptions,
  ): Promise<EmergencyStop> {
    return this.#json('post', '/emergency-stops', { body }, options);
  }

  /** Releases an emergency stop. The runs that it ended are not restarted. */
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
    query: {
      tail?: number;
      follow?: boolean;
      shorten?: boolean;
      download?: boolean;
    },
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
    return (await response.json()) as Output<P, M>;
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

/** The public methods of {@link AgentWorkloadsClient}, as a type that mocks can implement. @public */
export type AgentWorkloadsApi = Pick<
  AgentWorkloadsClient,
  keyof AgentWorkloadsClient
>;
