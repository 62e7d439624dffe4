import {
  LABELS,
  type NodeView,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listMountedFiles } from '../contract/runFiles';
import type { ArgoNode, ArgoWorkflowSpec, Workflow } from '../argo/types';
import { listPodsWithOutput } from './listPodsWithOutput';
import { readScheduledTime } from '../argo/scheduledTime';
import { readKubernetesId } from './kubernetesId';
import { readInheritedRetries } from './inheritedRetries';
import { readNodes } from '../argo/nodes/nodes';
import { hasSameSteps, computePipelineDigest } from './pipelineDigest';
import { buildRequestArtifacts, type RequestKey } from './requestKey';
import { readNetworkAccess } from './networkAccess';
import { computeProgress } from './buildStepGraph';
import { isLogArtifact } from './stepLog';
import type { Connection } from '../pipeline/connected/Connection';
import { describeSuspendNodes } from './suspend/describeSuspendNodes';
import type { Pauses } from './suspend/trackPauses';
import { findMissingCopies } from './calls/templateCopies';
import { readGateSite } from './GateSite';
import { listTimedWaits } from '../argo/nodes/listTimedWaits';
import { getRunDeadline, getEffectiveSpec } from '../argo/effectiveSpec';
import { correctRetryNodes } from './correctRetryNodes';
import { findEndingNodes } from '../argo/nodes/findEndingNodes';
import { listFailedSteps } from './listStepFailures';
import { createScopeReader } from '../argo/nodes/listScopes';
import { listRunArtifacts } from './listRunArtifacts';
import { planWorkflowSteps } from './planWorkflowSteps';
import { listDeclaredParameters, type RunTrace, traceRun } from './runTrace';
import { getStepsDigest, withoutPinnedImages } from './pinnedImages';
import { listRunParameters } from './runParameters';
import { readRunOutputs } from './readRunOutputs';
import { readSearchTitle } from './readSearchTitle';
import { readSubmission } from './readSubmission';
import { isFromOlderRelease, type RunKind } from './runKind';
import type { Run, RunState } from './Run';
import { readRunSteps } from './readRunSteps';
import { toDictionary } from '../toDictionary';
import { readLocks } from '../argo/readLocks';
import {
  isAwaitingStart,
  readSuspension,
  wasReleased,
} from './start/suspension';
import {
  addStartGateNode,
  buildStartGateNode,
  omitNeverStartedSteps,
} from './start/startGateNode';
import { describeStartGate, prependStartGate } from './start/showStartGate';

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
    /** Data of the environment's ConfigMap. */
    environment?: Readonly<Record<string, string>>;
    /** The gate records of its workload. */
    gates?: readonly WorkloadGate[];
    pauses?: Pauses;
    /** A Workflow that started elsewhere has no label for it. */
    attempt?: number;
  },
): Run {
  const { metadata, status } = workflow;
  const { kind, template, prefix } = context;
  const reading = readNodes(status);
  const argoNodes = 'nodes' in reading ? reading.nodes : {};
  const suspension =
    kind.name === 'connected' ? readSuspension(workflow) : undefined;
  const startGate = suspension?.hasGate
    ? buildStartGateNode(workflow, argoNodes, suspension)
    : undefined;
  const ownNodes = correctRetryNodes(
    startGate?.phase === 'Failed'
      ? omitNeverStartedSteps(argoNodes, startGate)
      : argoNodes,
    workflow,
    kind,
  );
  const nodes = startGate ? addStartGateNode(ownNodes, startGate) : ownNodes;
  const plan = planWorkflowSteps(workflow, context);
  const suspends = describeSuspendNodes(workflow, ownNodes, {
    ...context,
    recordedGates: context.gates
      ?.filter(({ attempt }) => attempt === (context.attempt ?? attempt))
      .map(({ nodeId }) => nodeId),
  });
  if (suspension && startGate)
    suspends.set(
      startGate.id,
      describeStartGate(
        suspension,
        plan.map(step => step.task || step.template),
      ),
    );
  const gates = Object.values(nodes)
    .filter(node => suspends.get(node.id)?.isGate)
    .sort((a, b) => (a.startedAt ?? '').localeCompare(b.startedAt ?? ''));
  const isOnlyGate = plan.length === 1 && plan[0]?.kind === 'gate';
  const request = isOnlyGate && kind.hasProposals ? context.request : undefined;

  const { graph, stepNodes, tryNodes, graphNodes } = readRunSteps(workflow, {
    kind,
    nodes: ownNodes,
    plan,
    suspends,
    environment: context.environment,
  });
  const stepArtifacts = listRunArtifacts(workflow, stepNodes, context);
  // Argo copies only the outputs of the last try to the step.
  const tryArtifacts = listRunArtifacts(workflow, tryNodes, context);
  const readScopes = createScopeReader(workflow, nodes);
  const trace: RunTrace = {
    ...traceRun({
      nodes,
      readScopes,
      // Otherwise a gate in an exit handler would take over the run's proposal.
      linksExitHandlers: !kind.hasProposals,
      // By ID, because a start gate copies the nodes before it.
      steps: [
        ...new Map(
          [...stepNodes, ...gates, ...graphNodes].map(node => [node.id, node]),
        ).values(),
      ],
      parameters: request
        ? []
        : listDeclaredParameters(workflow, nodes[metadata.name]),
    }),
    unreadArtifacts: [
      ...stepArtifacts.unread,
      ...tryArtifacts.unread.filter(({ isLog }) => isLog),
    ],
    ...(kind.usesConnection && { isConnected: true }),
  };
  // Older releases let a run that begins with a gate go on, and an upgrade must not end it.
  const wasAccepted = suspends.size > 0 && isFromOlderRelease(workflow);
  const startDetails = startGate && suspends.get(startGate.id);

  return {
    ...readRunState(workflow),
    kind,
    pipelineDigest: computePipelineDigest(workflow, kind),
    hasSameSteps: gate => hasSameSteps(workflow, gate, kind),
    getStepsDigest: gate => getStepsDigest(workflow, gate, kind),
    attempt:
      context.attempt ?? (Number(metadata.labels?.[LABELS.attempt]) || 1),
    isAwaitingStart: suspension !== undefined && isAwaitingStart(workflow),
    isResumedRetry:
      suspension?.retry !== undefined &&
      !workflow.spec.suspend &&
      !wasReleased(workflow),
    needsLock: Boolean(getEffectiveSpec(workflow).synchronization),
    nodes,
    ...('problem' in reading && { nodesProblem: reading.problem }),
    gates,
    suspends,
    readGateSite: (nodeId, lookup) =>
      readGateSite(workflow, nodes, nodeId, {
        trace,
        lookup,
        connection: context.connection,
      }),
    findMissingCopies: lookup => findMissingCopies(workflow, lookup),
    listTimedWaits: () => listTimedWaits(workflow, nodes),
    inheritedRetries:
      kind.enforcesLimits && !wasAccepted
        ? readInheritedRetries(workflow)
        : undefined,
    mountedFiles: listMountedFiles(
      status?.storedWorkflowTemplateSpec,
      Object.values(status?.storedTemplates ?? {}),
    ),
    networkAccess: readNetworkAccess(workflow),
    plan,
    graph:
      startGate && startDetails
        ? prependStartGate(graph, startGate, startDetails)
        : graph,
    endedBy: listFailedSteps(graph, findEndingNodes(workflow, argoNodes)).map(
      ({ id }) => id,
    ),
    progress: computeProgress(graph, plan),
    counts: countPhases(ownNodes),
    outputs: collectOutputs(
      stepNodes.map(({ displayName, outputs }) => ({
        displayName,
        outputs: outputs?.parameters ?? [],
      })),
    ),
    artifacts: request
      ? gates.flatMap(({ id }) => buildRequestArtifacts(id, prefix))
      : [
          ...stepArtifacts.readable,
          ...tryArtifacts.readable.filter(isLogArtifact),
        ],
    trace,
    listScopes: id => (nodes[id] ? readScopes(nodes[id]) : []),
    listParameters: () =>
      request
        ? []
        : listRunParameters(
            withoutPinnedImages(workflow, kind),
            template,
            nodes,
          ),
    readOutputs: () => readRunOutputs(workflow, nodes, stepArtifacts.readable),
    readSubmission: () => readSubmission(workflow),
    readSearchTitle: () => readSearchTitle(workflow),
    listPodsWithOutput: name =>
      kind.hasProposals
        ? listPodsWithOutput(workflow, nodes, { name, prefix })
        : [],
    ...(request && { request }),
  };
}

function readRunState(workflow: Workflow): RunState {
  const { metadata, spec, status } = workflow;
  const phase = status?.phase || 'Pending';
  return {
    name: metadata.name,
    namespace: metadata.namespace,
    uid: metadata.uid,
    resourceVersion: metadata.resourceVersion,
    createdAt: metadata.creationTimestamp,
    kubernetesId: readKubernetesId(workflow),
    scheduledTime: readScheduledTime(metadata),
    deleting: metadata.deletionTimestamp !== undefined,
    finalizers: metadata.finalizers ?? [],
    shutdown: spec.shutdown,
    suspended: spec.suspend === true,
    phase,
    ended: phase === 'Succeeded' || phase === 'Failed' || phase === 'Error',
    message: status?.message,
    startedAt: status?.startedAt ?? undefined,
    finishedAt: status?.finishedAt ?? undefined,
    locks: readLocks(workflow),
    deadline: getRunDeadline(workflow),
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
  return toDictionary(
    steps.map(({ displayName, outputs = [] }) => {
      const values = outputs.flatMap(({ name, value }) =>
        value === undefined ? [] : [[name, value]],
      );
      return [displayName, { outputs: Object.fromEntries(values) }];
    }),
  );
}
