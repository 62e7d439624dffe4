import type {
  DecisionRequest,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ConflictError,
  InputError,
  ServiceUnavailableError,
} from '@backstage/errors';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import { serializeSelection } from '../../domain/gate/selection';
import { readNodes } from '../../domain/argo/nodes/nodes';
import { describeSuspendNodes } from '../../domain/run/suspend/describeSuspendNodes';
import { findAnswersProblem } from '../../domain/run/suspend/questions';
import type { LiveWorkload } from '../read/LiveWorkloads';
import { isStartGate } from '../../domain/run/start/startGateId';
import { readSuspension } from '../../domain/run/start/suspension';
import { buildStartGateNode } from '../../domain/run/start/startGateNode';

/** Throws unless a decision fits a gate of a connected namespace, which has questions instead of a proposal. */
export function checkConnectedDecision(
  { workflow, kind }: LiveWorkload,
  connection: Connection | undefined,
  { nodeId }: WorkloadGate,
  { decision, selection = {} }: DecisionRequest,
): void {
  if (decision === 'sendBack')
    throw new InputError(
      "A workflow in a connected namespace can't be sent back. Reject it instead",
    );
  if (decision !== 'approve') return;
  if (serializeSelection({ ...selection, answers: {} }) !== undefined)
    throw new InputError('This gate has no actions to exclude or edit');
  const reading = readNodes(workflow?.status);
  const nodes = 'nodes' in reading ? reading.nodes : {};
  const suspension =
    workflow && isStartGate(nodeId) && readSuspension(workflow);
  const node = suspension
    ? buildStartGateNode(workflow, nodes, suspension)
    : nodes[nodeId];
  if (!workflow || !node)
    throw new ServiceUnavailableError(
      "The gate's step can't be read from its Workflow now. Reload the page, and try again",
    );
  if (node.phase !== 'Running')
    throw new ConflictError('The run no longer waits at this gate');
  const { questions = [] } =
    describeSuspendNodes(workflow, nodes, { kind, connection }).get(nodeId) ??
    {};
  const problem = findAnswersProblem(questions, selection);
  if (problem) throw new InputError(problem);
}
