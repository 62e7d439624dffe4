import {
  type AgentWorkloadStatus,
  type GateState,
  NO_DEADLINE,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isStartGate } from '../run/start/startGateId';
import { describeGateEnd } from '../gate/resolution';
import { findStoredMessage } from './messageKinds';

/** A status change that is worth an event. */
export interface Transition {
  type: 'Normal' | 'Warning';
  reason: string;
  message: string;
}

const NORMAL_GATE_STATES: readonly GateState[] = [
  'Waiting',
  'Approved',
  'Answered',
];

/** Lists the changes between two statuses, in the order of their events. */
export function listStatusTransitions(
  before: AgentWorkloadStatus | undefined,
  after: AgentWorkloadStatus,
): Transition[] {
  return [
    ...listConditionTransitions(before, after),
    ...listGateTransitions(before, after),
    ...listPhaseTransitions(before, after),
  ];
}

function listConditionTransitions(
  before: AgentWorkloadStatus | undefined,
  after: AgentWorkloadStatus,
): Transition[] {
  return (after.conditions ?? []).flatMap((condition): Transition[] => {
    const old = before?.conditions?.find(({ type }) => type === condition.type);
    const same =
      old?.status === condition.status && old.message === condition.message;
    if (same) return [];
    const { type, status, reason, message } = condition;
    if (type === 'Accepted' && status === 'False')
      return [{ type: 'Warning', reason, message }];
    if (type === 'Accepted' && reason === 'TermsTightened')
      return [{ type: 'Normal', reason, message }];
    if (type === 'EvidenceChanged' && status === 'True')
      return [{ type: 'Warning', reason, message }];
    if (type === 'GateTampered')
      return [{ type: 'Warning', reason: type, message }];
    if (type === 'ResultDiffers')
      return [
        { type: 'Warning', reason, message: withoutQuotation(after, message) },
      ];
    return [];
  });
}

function listGateTransitions(
  before: AgentWorkloadStatus | undefined,
  after: AgentWorkloadStatus,
): Transition[] {
  return (after.gates ?? []).flatMap((gate): Transition[] => {
    const old = before?.gates?.find(
      ({ nodeId, workflowUid }) =>
        nodeId === gate.nodeId && workflowUid === gate.workflowUid,
    );
    if (old?.state === gate.state) return [];
    const opened = gate.state === 'Waiting';
    const until =
      gate.deadline === NO_DEADLINE
        ? 'for a decision'
        : `until ${gate.deadline}`;
    return [
      {
        type: NORMAL_GATE_STATES.includes(gate.state) ? 'Normal' : 'Warning',
        reason: opened ? 'GateOpened' : `Gate${gate.state}`,
        message: opened
          ? `${
              isStartGate(gate.nodeId) ? 'The start gate' : `Gate ${gate.name}`
            } waits ${until}`
          : describeGateEnd(gate),
      },
    ];
  });
}

function listPhaseTransitions(
  before: AgentWorkloadStatus | undefined,
  after: AgentWorkloadStatus,
): Transition[] {
  const { phase, message = '', attempt } = after;
  const same = before?.phase === phase && before?.attempt === attempt;
  if (phase === undefined || same) return [];
  // An event stays, and the message of this phase is often outdated a second later.
  const text =
    phase === 'Running'
      ? 'The run is in progress'
      : withoutQuotation(after, message);
  return [
    {
      type: phase === 'Failed' ? 'Warning' : 'Normal',
      reason: phase,
      message: `Attempt ${attempt ?? 1}: ${text}`,
    },
  ];
}

/** An event outlasts the message that it repeats and the kind of that, so nothing could hide its quotation later. */
function withoutQuotation(
  status: AgentWorkloadStatus,
  message: string,
): string {
  const stored = findStoredMessage(status, message);
  return stored && stored.kind !== 'Plain'
    ? `${stored.unquoted}: see the workload's status`
    : message;
}
