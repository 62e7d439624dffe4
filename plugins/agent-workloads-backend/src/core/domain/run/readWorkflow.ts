import {
  LABELS,
  type NodeView,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listMountedFiles } from '../contract/runFiles';
import type { ArgoNode, ArgoWorkflowSpec, Workflow } from '../argo/types';
import { listPodsWithOutput, type PodOutput } from './listPodsWithOutput';
import { readKubernetesId } from './kubernetesId';
import {
  readInheritedRetries,
  type InheritedRetries,
} from './inheritedRetries';
import { readNodes } from '../argo/nodes/nodes';
import { hasSameSteps, computePipelineDigest } from './pipelineDigest';
import { type PlannedStep } from '../pipeline/plannedSteps';
import { buildRequestArtifacts, type RequestKey } from './requestKey';
import { readNetworkAccess, type NetworkAccess } from './networkAccess';
import { computeProgress, buildStepGraph } from './buildStepGraph';
import type { RunArtifact } from './RunArtifact';
import { isLogArtifact } from './stepLog';
import type { Connection } from '../pipeline/connected/Connection';
import {
  describeSuspendNodes,
  type SuspendDetails,
} from './suspend/describeSuspendNodes';
import { type GateSite, readGateSite } from './GateSite';
import { listTimedWaits } from '../argo/nodes/listTimedWaits';
import { getRunDeadline } from '../argo/effectiveSpec';
import { correctRetryNodes } from './correctRetryNodes';
import { correctStepGraph } from './correctStepGraph';
import { findEndingNodes } from '../argo/nodes/findEndingNodes';
import { listFailedSteps } from './listStepFailures';
import { createScopeReader, type NodeScope } from '../argo/nodes/listScopes';
import { listRunArtifacts } from './listRunArtifacts';
import { planWorkflowSteps } from './planWorkflowSteps';
import { listDeclaredParameters, type RunTrace, traceRun } from './runTrace';
import { listRunParameters, type RunParameter } from './runParameters';
import { readRunOutputs, type RunOutputs } from './readRunOutputs';
import { readSearchTitle } from './readSearchTitle';
import { addStepTitles } from './addStepTitles';
import { isFromOlderRelease, type RunKind } from './runKind';

/** An Argo Workflow, translated into the backend's own model. */
export interface Run {
  name: string;
  namespace: string;
  uid: string;
  kind: RunKind;
  /** Version of the Workflow that was read. */
  resourceVersion: string;
  /** Digest of the steps that the run executes, see {@link computePipelineDigest}. */
  pipelineDigest: string;
  /** True if the steps are those that a gate opened with. */
  hasSameSteps(gate: Pick<WorkloadGate, 'pipelineDigest'>): boolean;
  attempt: number;
  createdAt: string;
  kubernetesId?: string;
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
  /** The suspend nodes that are gates, waiting and ended, oldest first. */
  gates: ArgoNode[];
  /** All suspend nodes, by ID. */
  suspends: ReadonlyMap<string, SuspendDetails>;
  readGateSite(nodeId: string): GateSite;
  listTimedWaits(): ArgoNode[];
  /** When Argo fails the run because of `activeDeadlineSeconds`. */
  deadline?: string;
  inheritedRetries?: InheritedRetries;
  /** Names of the files that the steps read, see {@link listMountedFiles}. */
  mountedFiles: ReadonlySet<string>;
  networkAccess: NetworkAccess;
  plan: PlannedStep[];
  graph: NodeView[];
  /** The IDs of the steps in `graph` whose failure ended the run, the last to fail first. */
  endedBy: string[];
  progress: { done: number; total: number };
  /** Number of Argo's nodes by phase. */
  counts: Record<string, number>;
  /** Output parameters by display name, for the digests of older gates. Of two steps with one name, the later counts. */
  outputs: Record<string, { outputs: Record<string, string> }>;
  artifacts: RunArtifact[];
  trace: RunTrace;
  /** The values of a gate, its groups and the run, innermost first. Empty for an unknown node. */
  listScopes(nodeId: string): NodeScope[];
  listParameters(): RunParameter[] | undefined;
  readOutputs(): RunOutputs | undefined;
  readSearchTitle(): string | undefined;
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
    kind: RunKind;
    template?: ArgoWorkflowSpec;
    prefix: string;
    request?: RequestKey;
    connection?: Connection;
    /** A Workflow that started elsewhere has no label for it. */
    attempt?: number;
  },
): Run {
  const { metadata, spec, status } = workflow;
  const reading = readNodes(status);
  const { kind, template } = context;
  const plan = planWorkflowSteps(workflow, context);
  const stored = 'nodes' in reading ? reading.nodes : {};
  const nodes = correctRetryNodes(stored, workflow, kind);
  const suspends = describeSuspendNodes(workflow, nodes, context);
  const graphOptions = { workflowName: metadata.name, nodes, plan };
  const planned = buildStepGraph(graphOptions);
  const corrected = correctStepGraph(planned, {
    ...graphOptions,
    linksExitHandler: !kind.hasFixedSteps,
  });
  const graph = addStepTitles(corrected, workflow, nodes).map(view => {
    const suspend = suspends.get(view.id);
    return suspend ? { ...view, suspend } : view;
  });
  const toNodes = (views: ReadonlyArray<{ id: string }>) =>
    views.flatMap(({ id }) => nodes[id] ?? []);
  // Older releases let a run that begins with a gate go on, and an upgrade must not end it.
  const wasAccepted = suspends.size > 0 && isFromOlderRelease(workflow);
  const inheritedRetries =
    kind.enforcesLimits && !wasAccepted
      ? readInheritedRetries(workflow)
      : undefined;
  const leaves = toNodes(planned);
  const phase = status?.phase || 'Pending';
  const artifacts = listRunArtifacts(workflow, leaves, context);
  // Argo copies only the outputs of the last try to the step.
  const tries = toNodes(planned.flatMap(view => view.tries ?? []));
  const ofTries = listRunArtifacts(workflow, tries, context);
  const gates = Object.values(nodes)
    .filter(node => suspends.get(node.id)?.isGate)
    .sort((a, b) => (a.startedAt ?? '').localeCompare(b.startedAt ?? ''));
  const readScopes = createScopeReader(workflow, nodes);
  const isOnlyGate = plan.length === 1 && plan[0]?.kind === 'gate';
  const request = isOnlyGate && kind.hasProposals ? context.request : undefined;
  const trace: RunTrace = {
    ...traceRun({
      nodes,
      readScopes,
      // Otherwise a gate in an exit handler would take over the run's proposal.
      linksExitHandlers: !kind.hasProposals,
      steps: [...new Set([...leaves, ...gates, ...toNodes(graph)])],
      parameters: request
        ? []
        : listDeclaredParameters(workflow, nodes[metadata.name]),
    }),
    unreadArtifacts: [
      ...artifacts.unread,
      ...ofTries.unread.filter(({ isLog }) => isLog),
    ],
    ...(kind.usesConnection && { isConnected: true }),
  };
  return {
    name: metadata.name,
    namespace: metadata.namespace,
    uid: metadata.uid,
    kind,
    resourceVersion: metadata.resourceVersion,
    pipelineDigest: computePipelineDigest(workflow, kind),
    hasSameSteps: gate => hasSameSteps(workflow, gate, kind),
    attempt:
      context.attempt ?? (Number(metadata.labels?.[LABELS.attempt]) || 1),
    createdAt: metadata.creationTimestamp,
    kubernetesId: readKubernetesId(workflow),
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
    suspends,
    readGateSite: nodeId => readGateSite(workflow, nodes, nodeId, trace),
    listTimedWaits: () => listTimedWaits(workflow, nodes),
    deadline: getRunDeadline(workflow),
    inheritedRetries,
    mountedFiles: listMountedFiles(
      status?.storedWorkflowTemplateSpec,
      Object.values(status?.storedTemplates ?? {}),
    ),
    networkAccess: readNetworkAccess(workflow),
    plan,
    graph,
    endedBy: listFailedSteps(graph, findEndingNodes(workflow, stored)).map(
      ({ id }) => id,
    ),
    progress: computeProgress(graph, plan),
    counts: countPhases(nodes),
    outputs: collectOutputs(
      leaves.map(({ displayName, outputs }) => ({
        displayName,
        outputs: outputs?.parameters ?? [],
      })),
    ),
    artifacts: request
      ? gates.flatMap(({ id }) => buildRequestArtifacts(id, context.prefix))
      : [...artifacts.readable, ...ofTries.readable.filter(isLogArtifact)],
    trace,
    listScopes: id => toNodes([{ id }]).flatMap(readScopes),
    listParameters: () =>
      request ? [] : listRunParameters(workflow, template, nodes),
    readOutputs: () => readRunOutputs(workflow, nodes, artifacts.readable),
    readSearchTitle: () => readSearchTitle(workflow),
    listPodsWithOutput: name =>
      kind.hasProposals
        ? listPodsWithOutput(workflow, nodes, { name, prefix: context.prefix })
        : [],
    ...(request && { request }),
  };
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
