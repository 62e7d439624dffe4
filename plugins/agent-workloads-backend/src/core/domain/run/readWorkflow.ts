import {
  LABELS,
  isSafeKey,
  type NodeView,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listMountedFiles } from '../contract/runFiles';
import type { ArgoNode, ArgoTask, ArgoWorkflowSpec, Workflow } from './argo';
import { listPodsWithOutput, type PodOutput } from './listPodsWithOutput';
import { readNodes } from './nodes';
import {
  hasSameSteps,
  computePipelineDigest,
} from '../pipeline/pipelineDigest';
import {
  createLocalResolver,
  planSteps,
  type PlannedStep,
  type TaskTemplateResolver,
} from '../pipeline/plannedSteps';
import { buildRequestArtifacts, type RequestKey } from '../request/requestKey';
import { readNetworkAccess, type NetworkAccess } from './networkAccess';
import { computeProgress, buildStepGraph } from './buildStepGraph';
import type { RunArtifact } from './RunArtifact';
import { isLogArtifact } from './stepLog';

/** An Argo Workflow, translated into the backend's own model. */
export interface Run {
  name: string;
  namespace: string;
  uid: string;
  /** Version of the Workflow that was read. */
  resourceVersion: string;
  /** Digest of the steps that the run executes, see {@link computePipelineDigest}. */
  pipelineDigest: string;
  /** True if the steps are those that a gate opened with. */
  hasSameSteps(gate: Pick<WorkloadGate, 'pipelineDigest'>): boolean;
  attempt: number;
  createdAt: string;
  deleting: boolean;
  finalizers: readonly string[];
  shutdown?: 'Stop' | 'Terminate';
  /** True if somebody suspended the whole run in Argo. */
  suspended: boolean;
  phase: 'Pending' | 'Running' | 'Succeeded' | 'Failed' | 'Error';
  ended: boolean;
  message?: string;
  startedAt?: string;
  finishedAt?: string;
  nodes: Readonly<Record<string, ArgoNode>>;
  /** Why the nodes are missing, if they are not readable. */
  nodesProblem?: string;
  /** Suspend nodes, waiting and ended, oldest first. */
  gates: ArgoNode[];
  /** True if Argo retries all templates, because of the pipeline or Argo's own config. */
  repeats: boolean;
  /** Names of the files that the steps read, see {@link listMountedFiles}. */
  mountedFiles: ReadonlySet<string>;
  networkAccess: NetworkAccess;
  plan: PlannedStep[];
  graph: NodeView[];
  progress: { done: number; total: number };
  /** Number of Argo's nodes by phase. */
  counts: Record<string, number>;
  /** Output parameters by the step's display name. If two steps have the same name, the later one counts. */
  outputs: Record<string, { outputs: Record<string, string> }>;
  artifacts: RunArtifact[];
  listPodsWithOutput(artifact: string): PodOutput[];
  /** Set if the run is a request, whose files the backend stores. */
  request?: RequestKey;
}

/**
 * Reads a Workflow. Uses `template` until Argo has stored the pipeline's spec in the run. `prefix` is where this run's
 * artifacts must be. `request` counts only for a pipeline that is one gate: otherwise a step reads it.
 */
export function readWorkflow(
  workflow: Workflow,
  context: {
    template?: ArgoWorkflowSpec;
    prefix: string;
    request?: RequestKey;
  },
): Run {
  const { metadata, spec, status } = workflow;
  const reading = readNodes(status);
  const nodes = 'nodes' in reading ? reading.nodes : {};
  const plan = planWorkflowSteps(workflow, context.template);
  const graph = buildStepGraph({ workflowName: metadata.name, nodes, plan });
  const leaves = graph.flatMap(({ id }) => nodes[id] ?? []);
  const phase = status?.phase || 'Pending';
  const artifactScope = {
    prefix: context.prefix,
    logs: listLogArtifactNames(workflow),
  };
  const gates = Object.values(nodes)
    .filter(node => node.type === 'Suspend')
    .sort((a, b) => (a.startedAt ?? '').localeCompare(b.startedAt ?? ''));
  const isOnlyGate = plan.length === 1 && plan[0]?.kind === 'gate';
  const request = isOnlyGate ? context.request : undefined;
  return {
    name: metadata.name,
    namespace: metadata.namespace,
    uid: metadata.uid,
    resourceVersion: metadata.resourceVersion,
    pipelineDigest: computePipelineDigest(workflow),
    hasSameSteps: gate => hasSameSteps(workflow, gate),
    attempt: Number(metadata.labels?.[LABELS.attempt]) || 1,
    createdAt: metadata.creationTimestamp,
    deleting: metadata.deletionTimestamp !== undefined,
    finalizers: metadata.finalizers ?? [],
    shutdown: spec.shutdown,
    suspended: spec.suspend === true,
    phase,
    ended: phase === 'Succeeded' || phase === 'Failed' || phase === 'Error',
    message: status?.message,
    startedAt: status?.startedAt ?? undefined,
    finishedAt: status?.finishedAt ?? undefined,
    nodes,
    ...('problem' in reading && { nodesProblem: reading.problem }),
    gates,
    repeats:
      (status?.storedWorkflowTemplateSpec?.retryStrategy ??
        status?.storedWorkflowTemplateSpec?.templateDefaults?.retryStrategy) !==
      undefined,
    mountedFiles: listMountedFiles(
      status?.storedWorkflowTemplateSpec,
      Object.values(status?.storedTemplates ?? {}),
    ),
    networkAccess: readNetworkAccess(workflow),
    plan,
    graph,
    progress: computeProgress(graph, plan),
    counts: countPhases(nodes),
    outputs: collectOutputs(
      leaves.map(({ displayName, outputs }) => ({
        displayName,
        outputs: outputs?.parameters ?? [],
      })),
    ),
    artifacts: request
      ? gates.flatMap(({ id }) =>
          buildRequestArtifacts(id, artifactScope.prefix),
        )
      : [
          ...leaves.flatMap(node => listNodeArtifacts(node, artifactScope)),
          ...listRetryLogs(graph, nodes, artifactScope),
        ],
    listPodsWithOutput: name =>
      listPodsWithOutput(workflow, nodes, { name, prefix: context.prefix }),
    ...(request && { request }),
  };
}

/** Uses the spec that Argo stored with the run, because later changes of the template don't change the run. */
function planWorkflowSteps(
  { spec, status }: Workflow,
  template: ArgoWorkflowSpec | undefined,
): PlannedStep[] {
  const own = spec.templates?.length ? spec : undefined;
  const pipeline = status?.storedWorkflowTemplateSpec ?? own ?? template;
  const local = createLocalResolver(pipeline);
  const stored = status?.storedTemplates ?? {};
  const getTemplate: TaskTemplateResolver = (task: ArgoTask) => {
    const ref = task.templateRef;
    if (!ref) return local(task);
    const scope = ref.clusterScope ? 'cluster' : 'namespaced';
    return stored[`${scope}/${ref.name}/${ref.template}`];
  };
  return planSteps(pipeline, getTemplate);
}

function countPhases(
  nodes: Readonly<Record<string, ArgoNode>>,
): Record<string, number> {
  const counts = new Map<string, number>();
  for (const { phase } of Object.values(nodes))
    counts.set(phase, (counts.get(phase) ?? 0) + 1);
  return Object.fromEntries(counts);
}

/** The output parameters that have a value, by step. */
export function collectOutputs(
  steps: ReadonlyArray<Pick<NodeView, 'displayName' | 'outputs'>>,
): Run['outputs'] {
  return Object.fromEntries(
    steps.map(({ displayName, outputs = [] }) => {
      const values = outputs.flatMap(({ name, value }) =>
        value === undefined ? [] : [[name, value]],
      );
      return [displayName, { outputs: Object.fromEntries(values) }];
    }),
  );
}

/** Where a run's artifacts are, and which of them are logs. */
interface ArtifactScope {
  prefix: string;
  logs: ReadonlySet<string>;
}

/** Names of the artifacts in which Argo stores logs. Only templates with several containers name their own. */
function listLogArtifactNames({ spec, status }: Workflow): ReadonlySet<string> {
  const templates = [
    ...(spec.templates ?? []),
    ...(status?.storedWorkflowTemplateSpec?.templates ?? []),
    ...Object.values(status?.storedTemplates ?? {}),
  ];
  const containers = templates.flatMap(
    ({ containerSet }) => containerSet?.containers ?? [],
  );
  return new Set(
    ['main', ...containers.map(({ name }) => name)].map(toLogArtifactName),
  );
}

function toLogArtifactName(container: string): string {
  return `${container}-logs`;
}

function listNodeArtifacts(
  node: ArgoNode,
  { prefix, logs }: ArtifactScope,
): RunArtifact[] {
  return (node.outputs?.artifacts ?? []).flatMap(({ name, s3 }) =>
    s3?.key !== undefined && isSafeKey(s3.key, prefix)
      ? [
          {
            nodeId: node.id,
            step: node.displayName,
            artifact: name,
            key: s3.key,
            ...(name.endsWith('-logs') && !logs.has(name) && { isOwn: true }),
          },
        ]
      : [],
  );
}

/** Argo copies only the outputs of the last try to the step. */
function listRetryLogs(
  graph: readonly NodeView[],
  nodes: Readonly<Record<string, ArgoNode>>,
  artifactScope: ArtifactScope,
): RunArtifact[] {
  return graph
    .flatMap(({ tries = [] }) => tries.flatMap(({ id }) => nodes[id] ?? []))
    .flatMap(node => listNodeArtifacts(node, artifactScope))
    .filter(isLogArtifact);
}
