/** The Backstage plugin ID of Agent Workloads, `agent-workloads`. @public */
export const PLUGIN_ID = 'agent-workloads';

/**
 * The Kubernetes API group of the AgentWorkload and AgentWorkloadSchedule resources, `agent-workloads.io`.
 * @public
 */
export const GROUP = 'agent-workloads.io';
/**
 * The Kubernetes API version of the AgentWorkload and AgentWorkloadSchedule resources without the group, `v1alpha1`.
 * @public
 */
export const VERSION = 'v1alpha1';
/** `apiVersion` of every AgentWorkload. @public */
export const API_VERSION = `${GROUP}/${VERSION}`;
/** The Kubernetes `kind` of a workload resource, `AgentWorkload`. @public */
export const KIND = 'AgentWorkload';
/** The Kubernetes `kind` of the resource that launches workloads at set times, `AgentWorkloadSchedule`. @public */
export const SCHEDULE_KIND = 'AgentWorkloadSchedule';

/** The `apiVersion` of Argo Workflows resources, such as Workflow and WorkflowTemplate. @public */
export const ARGO_API_VERSION = 'argoproj.io/v1alpha1';

/** The keys of the plugin's Kubernetes annotations, except for some that only the backend uses. @public */
export const ANNOTATIONS = {
  /**
   * On a workload, sealed JSON `{version, by, at, mac}`: who launched it through Backstage. On a schedule,
   * `{by, at, generation, mac}`: who last changed it through Backstage, valid only for that generation.
   */
  requestedBy: `${GROUP}/requested-by`,
  /** On a workload: the subject of the service that launched it with its own token, and may therefore read it. */
  requestingService: `${GROUP}/requesting-service`,
  /** On a workload: a digest that identifies its launch request, so that a retry returns the same workload. */
  launchId: `${GROUP}/launch-id`,
  /** Digest of the spec that the launch asked for, without the pipeline's defaults. */
  launchDigest: `${GROUP}/launch-digest`,
  /** On a schedule whose runs get the pipeline's current defaults: JSON `{fallbackGateSeconds?}`. */
  pipelineDefaults: `${GROUP}/pipeline-defaults`,
  /** Comma-separated refs of the users who wrote the workload's batch. Like its requester, they can't approve it. */
  authors: `${GROUP}/authors`,
  /** JSON `{authors, hasUnknownAuthor?}`: who chose the values of the workload's schedule, besides its own requester. */
  scheduleAuthors: `${GROUP}/schedule-authors`,
  /** Sealed JSON `{uid, at, mac}`: the schedule that launched the workload. */
  scheduledBy: `${GROUP}/scheduled-by`,
  /**
   * On a Workflow, sealed JSON `{terms, spec, mac}`: the approval rules and the workload's spec at the start of
   * the attempt.
   */
  terms: `${GROUP}/terms`,
  /** On a Workflow that was suspended before its start, JSON `{at, message}`: when the backend lifted that, and the sealed outcome of its start gate. */
  startOutcome: `${GROUP}/start-outcome`,
  /** On the workload of an outside run: `"true"` if the run had ended before `showAllRuns` was set. Nobody is notified about it. */
  imported: `${GROUP}/imported`,
  /** On the workload of a scheduled run: the time zone that its schedule or CronWorkflow had. */
  timeZone: `${GROUP}/time-zone`,
  /** On a Workflow: the S3 key prefix of its artifacts. */
  prefix: `${GROUP}/prefix`,
  /** On a WorkflowTemplate, JSON: the minimum approval rules. A workload can only make them stricter. */
  approvalFloor: `${GROUP}/approval-floor`,
  /** On a WorkflowTemplate, JSON: the default approval rules for workloads launched through Backstage. */
  approvalDefaults: `${GROUP}/approval-defaults`,
  /** On a WorkflowTemplate, JSON: limits for model usage, with the optional keys `runUsd`, `runTokens` and `monthUsd`. */
  budget: `${GROUP}/budget`,
  /** On a WorkflowTemplate: the default approval timeout, in seconds. `POST /workloads` itself doesn't apply it. */
  gateSeconds: `${GROUP}/gate-seconds`,
  /** On a WorkflowTemplate: the default run timeout, in seconds, for workloads launched through Backstage. */
  runSeconds: `${GROUP}/run-seconds`,
  /**
   * On a WorkflowTemplate, JSON: parameter values that prefill the launch form. They don't affect other ways to
   * launch.
   */
  preselected: `${GROUP}/preselected`,
  /**
   * On a WorkflowTemplate: `programs` hides the pipeline from the launch page, for pipelines that only API
   * clients launch.
   */
  launchedBy: `${GROUP}/launched-by`,
  /**
   * On a WorkflowTemplate: `"true"` if no step needs to follow the gate, because the backend or the requesting
   * client runs the approved actions.
   */
  endsAtGate: `${GROUP}/ends-at-gate`,
  /**
   * On a WorkflowTemplate: comma-separated names of the parameters that users may set, in addition to the
   * built-in ones.
   */
  userParameters: `${GROUP}/user-parameters`,
  /** On a WorkflowTemplate: the parameter that holds the ref of the component that a run works on. Its owner must approve. */
  targetParameter: `${GROUP}/target-parameter`,
  /** On a WorkflowTemplate, JSON: types of parameters, e.g. `{"max_pages":"integer"}`. See `PipelineParameter.type`. */
  parameterTypes: `${GROUP}/parameter-types`,
  /** On a pipeline: the `minimum` and `maximum` of its numeric parameters, as JSON. */
  parameterRanges: `${GROUP}/parameter-ranges`,
  /** On a WorkflowTemplate or an environment's ConfigMap: the title shown in the UI. */
  title: `${GROUP}/title`,
  /** On a WorkflowTemplate or an environment's ConfigMap: the description shown in the UI. */
  description: `${GROUP}/description`,
  /** On a WorkflowTemplate, an environment's ConfigMap or a Namespace that a pattern connects: entity ref of the owner in the catalog. */
  owner: `${GROUP}/owner`,
  /**
   * On an environment's ConfigMap: who may launch there besides its owner, separated by commas. Each entry is the entity
   * ref of a user or group, `*` for every signed-in user, or the subject of a service that sends approval requests.
   */
  launchers: `${GROUP}/launchers`,
  /** On a WorkflowTemplate or an environment's ConfigMap: entity ref of the system it belongs to. */
  system: `${GROUP}/system`,
  /** On a WorkflowTemplate: comma-separated refs of the catalog components that depend on the pipeline. */
  dependencyOf: `${GROUP}/dependency-of`,
  /** On a WorkflowTemplate or an environment's ConfigMap: `external` if a repository registers the catalog entity. */
  catalog: `${GROUP}/catalog`,
  /** On an environment's ConfigMap: comma-separated names of Secrets that steps may have before a gate. */
  secretsBeforeGate: `${GROUP}/secrets-before-gate`,
  /** On an environment's ConfigMap: with `true`, applying pipelines there also requires the permission to govern them. */
  restrictPipelines: `${GROUP}/restrict-pipelines`,
  /** On an environment's ConfigMap: when its removal began. From then on, nobody can launch there. */
  removing: `${GROUP}/removing`,
  /** On an environment's ConfigMap: the entity ref of the user who started its removal. */
  removedBy: `${GROUP}/removed-by`,
  /** On a Secret without values: where its values come from. See `SECRET_SOURCES`. */
  secretSource: `${GROUP}/secret-source`,
  /** On a generated pipeline, or an object that a company added to an environment: the entity ref of the software template that wrote it. */
  template: `${GROUP}/template`,
  /** On a generated pipeline: comma-separated digests of the parts that its software template wrote. */
  templateDigests: `${GROUP}/template-digests`,
  /** On a software template: its version. On an environment's ConfigMap or a generated pipeline: the version that wrote it. */
  templateVersion: `${GROUP}/template-version`,
  /** On an environment's ConfigMap: which of its values came from the platform's config, as JSON. */
  platformValues: `${GROUP}/platform-values`,
  /** On an environment's ConfigMap: HMACs of the Secrets that the backend filled from app-config, as JSON. */
  secretDigests: `${GROUP}/secret-digests`,
  /** On an environment's ConfigMap: the image of the LiteLLM that the environment installs. */
  litellmImage: `${GROUP}/litellm-image`,
  /** On a Secret with the source `generate`: comma-separated keys. Each gets its own random value. */
  generateKeys: `${GROUP}/generate-keys`,
  /** On the backend's Lease: a fingerprint of its integrity key. It doesn't reveal the key. */
  keyFingerprint: `${GROUP}/key-fingerprint`,
  /** On the backend's Lease: `deployed`, or `development` if Backstage's CLI started the backend. */
  backendMode: `${GROUP}/backend-mode`,
  /** On the backend's Lease: the URL of the Backstage instance. */
  portal: `${GROUP}/portal`,
  /** On the backend's Lease: the namespaces that it watches. */
  watches: `${GROUP}/watches`,
} as const;

/** The keys of the Kubernetes labels that the plugin reads or writes. @public */
export const LABELS = {
  /** `"true"` on WorkflowTemplates that may be launched. */
  pipeline: `${GROUP}/pipeline`,
  /** `"true"` on a WorkflowTemplate that has its own software template in the catalog. */
  launchable: `${GROUP}/launchable`,
  /** `"true"` on the Namespace of a pipeline environment. */
  environment: `${GROUP}/environment`,
  /** `"true"` on a Namespace that consents to being connected by a pattern in `connectedNamespaces`. */
  connected: `${GROUP}/connected`,
  /** On an AgentWorkload: name of the schedule that launched it. */
  schedule: `${GROUP}/schedule`,
  /** On an AgentWorkload: ID of the batch that launched it. */
  batch: `${GROUP}/batch`,
  /** On a workload of a copied batch: the ID of the original batch. */
  firstBatch: `${GROUP}/first-batch`,
  /** On a Workflow: uid of its AgentWorkload. */
  workloadUid: `${GROUP}/workload-uid`,
  /** On a Workflow: name of its AgentWorkload. */
  workload: `${GROUP}/workload`,
  /** On a Workflow: the attempt it runs. */
  attempt: `${GROUP}/attempt`,
  /** On a Workflow: the job id. */
  job: `${GROUP}/job-id`,
  /** On a Workflow and on the backend's Lease: the name of the installation, from `agentWorkloads.instance`. */
  instance: `${GROUP}/instance`,
  /** `"true"` on pods that the network policies allow to reach the internet. */
  reachesInternet: `${GROUP}/reaches-internet`,
  /** `"true"` on pods that the network policies allow to reach the model server. */
  reachesModel: `${GROUP}/reaches-model`,
} as const;

/**
 * The finalizer that delays the deletion of a workload and its Workflow until the attempt's result is archived.
 * @public
 */
export const ARCHIVE_FINALIZER = `${GROUP}/archive`;

/**
 * The name of the ConfigMap in each pipeline environment that holds the settings that workloads can't override, such
 * as the agent image and S3 bucket. Pipelines read it with Argo's `configMapKeyRef`.
 * @public
 */
export const ENVIRONMENT_CONFIGMAP = 'agent-workloads-environment';

/**
 * The name of the ConfigMap that holds the policies of an environment's pipelines: `<pipeline>.rego`, with tests
 * in `<pipeline>_test.rego`.
 * @public
 */
export const POLICIES_CONFIGMAP = 'agent-workloads-policies';

/**
 * The values of `ANNOTATIONS.secretSource`, which tell the backend how to fill a Secret that it applies.
 * `generate` creates random values, and `config:<name>` copies `agentWorkloads.provisioning.secrets.<name>` from
 * app-config. Existing values are kept, unless the request sets `renewSecrets`, or the Secret's source changes and the
 * request sets `overwrite` or `replaceEdits`.
 * @public
 */
export const SECRET_SOURCES = {
  generate: 'generate',
  configPrefix: 'config:',
} as const;

/**
 * The Backstage events topic for added, changed or removed environments and pipelines. The payload identifies
 * what changed, and subscribers read its current state from the API.
 * @public
 */
export const INVENTORY_TOPIC = 'agent-workloads.inventory';

/**
 * The names of the pipeline parameters, such as `agent_image` and `bucket`, that come from a ConfigMap in the
 * pipeline's namespace. A workload can't set them, because they determine which code and servers receive that
 * namespace's Secrets.
 * @public
 */
export const PLATFORM_PARAMETERS = [
  'agent_image',
  'browserless_url',
  'litellm_url',
  'postgres_dsn',
  'bucket',
  'allowed_hosts',
] as const;

/**
 * The names of the pipeline parameters that the backend fills in for each run in an environment, if the pipeline
 * declares them. The values of `objective`, `revision_feedback` and `target_urls` are JSON.
 * @public
 */
export const BUILT_IN_USER_PARAMETERS = [
  'job_id',
  'target_urls',
  'objective',
  'revision_feedback',
  'prefix',
  'continues',
] as const;

/**
 * The reason code that marks a proposed action as a spot check: a team's rule would have approved it automatically,
 * but it is sent to approvers to measure how often that rule is wrong.
 * @public
 */
export const SPOT_CHECK_REASON_CODE = 'spot-check';

/**
 * The maximum size, in bytes, of `previous.diff`. That file gives a coding agent the changes that it proposed in its
 * previous run, so that it can revise them.
 * @public
 */
export const MAX_PREVIOUS_DIFF_BYTES = 512 * 1024;
