import { getEffectiveSpec } from '../../argo/effectiveSpec';
import { listValidParameters } from '../../argo/nodes/valueSources';
import { wasInterrupted } from '../../argo/nodes/wasInterrupted';
import { findTemplateByName } from '../../argo/templates/findByName';
import type { ArgoNode, ArgoParameter, Workflow } from '../../argo/types';
import { toDictionary } from '../../toDictionary';
import { getStartGateId, START_GATE_NAME } from './startGateId';
import {
  isAwaitingStart,
  isUnstarted,
  readStartOutcome,
  type Suspension,
} from './suspension';

type Nodes = Readonly<Record<string, ArgoNode>>;

/** Describes a start gate as a suspend node, so that it is an ordinary gate. The node is never written to the Workflow. */
export function buildStartGateNode(
  workflow: Workflow,
  nodes: Nodes,
  { attempt, at }: Pick<Suspension, 'attempt' | 'at'>,
): ArgoNode {
  return {
    id: getStartGateId(attempt),
    name: `${workflow.metadata.name}:${START_GATE_NAME}`,
    displayName: START_GATE_NAME,
    type: 'Suspend',
    startedAt: at,
    // Argo records the entrypoint's inputs only after the gate, which would change its evidence.
    inputs: { parameters: listStartValues(workflow) },
    ...readState(workflow, nodes, at),
  };
}

function readState(
  workflow: Workflow,
  nodes: Nodes,
  since: string,
): Pick<ArgoNode, 'phase' | 'message' | 'finishedAt'> {
  const { spec, status } = workflow;
  if (isAwaitingStart(workflow)) {
    // The approval covers the templates that Argo stores. A run that Argo has postponed has a phase, but none of them yet.
    const isStored = status?.phase && status.storedWorkflowTemplateSpec;
    return { phase: isStored ? 'Running' : 'Pending' };
  }
  const isTerminated = spec.shutdown === 'Terminate';
  const outcome = readStartOutcome(workflow);
  if (outcome) {
    const { at, message = '' } = outcome;
    const isRefused = isTerminated && !message.startsWith('Approved');
    return {
      phase: isRefused ? 'Failed' : 'Succeeded',
      message,
      finishedAt: at,
    };
  }
  const [finishedAt = status?.finishedAt ?? undefined] = Object.values(nodes)
    .flatMap(({ startedAt }) =>
      startedAt && startedAt > since ? startedAt : [],
    )
    .sort();
  return {
    phase: isTerminated && isUnstarted(workflow) ? 'Failed' : 'Succeeded',
    finishedAt,
  };
}

function listStartValues(workflow: Workflow): ArgoParameter[] {
  const spec = getEffectiveSpec(workflow);
  const entrypoint = findTemplateByName(spec.templates, spec.entrypoint);
  const byName = new Map<string, ArgoParameter>();
  for (const source of [entrypoint?.inputs, spec.arguments])
    for (const {
      name,
      value,
      default: preset,
      valueFrom,
    } of listValidParameters(source?.parameters))
      byName.set(name, {
        name,
        ...(valueFrom && { valueFrom }),
        ...((!valueFrom || value !== undefined) && {
          value: value ?? preset ?? byName.get(name)?.value,
        }),
      });
  return [...byName.values()];
}

/** Adds the gate after the steps that a retry kept, so that approvers see what those produced. */
export function addStartGateNode(nodes: Nodes, gate: ArgoNode): Nodes {
  const isKept = ({ phase, finishedAt }: ArgoNode) =>
    phase === 'Succeeded' &&
    Date.parse(finishedAt ?? '') <= Date.parse(gate.startedAt ?? '');
  return toDictionary([
    ...Object.values(nodes).map((node): [string, ArgoNode] => [
      node.id,
      isKept(node)
        ? { ...node, children: [...(node.children ?? []), gate.id] }
        : node,
    ]),
    [gate.id, gate],
  ]);
}

/** When Argo terminates a run that was just resumed, it fails the first steps without running them. After a retry, it copies their old results. */
export function omitNeverStartedSteps(nodes: Nodes, gate: ArgoNode): Nodes {
  const isNew = (node: ArgoNode) =>
    Date.parse(node.startedAt ?? '') > Date.parse(gate.startedAt ?? '') ||
    (!node.hostNodeName && wasInterrupted(node));
  return toDictionary(Object.entries(nodes).filter(([, node]) => !isNew(node)));
}
