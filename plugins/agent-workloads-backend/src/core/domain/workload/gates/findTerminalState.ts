import type { GateState } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoNode } from '../../argo/types';
import type { ObservedWorkload } from '../observed';
import { wasStoppedOutside } from '../phase';
import {
  findRejection,
  getResolution,
  isApprovalFinal,
  isNodeRunning,
  type ObservedGate,
} from '../../gate/gateStates';
import { formatResolution, toShownResolution } from '../../gate/resolution';

interface TerminalState {
  state: GateState;
  reason: string;
  /** Set if the node's end isn't the time of the outcome. */
  at?: string;
}

/**
 * Returns how a gate ended, if it did. A sealed message proves that the controller ended it. Otherwise somebody
 * bypassed the gate, or the run ended.
 */
export function findTerminalState(
  observed: ObservedWorkload,
  gate: ObservedGate,
): TerminalState | undefined {
  const { nodeResolution, inherited } = gate;
  if (inherited) return inherited;
  if (!isNodeRunning(gate)) {
    const known = nodeResolution
      ? { state: nodeResolution.state, reason: nodeResolution.text }
      : getRecordedTerminalState(gate);
    if (known) return known;
  }
  // The record is permanently marked as approved before the action runner runs an action.
  const resolution = getResolution(gate);
  const hasActions =
    gate.state === 'resolving' &&
    gate.check?.kind === 'same' &&
    gate.check.descriptors !== undefined;
  if (resolution?.state === 'Approved' && (hasActions || isApprovalFinal(gate)))
    return { state: 'Approved', reason: formatResolution(resolution) };
  const cancelled = (reason: string): TerminalState => ({
    state: 'Cancelled',
    reason,
  });
  if (observed.workload.metadata.deletionTimestamp)
    return cancelled('The workload was deleted');
  if (observed.stage === 'lost')
    return cancelled(observed.lostReason ?? 'The run’s Workflow is gone');
  const node = gate.state === 'missing' ? undefined : gate.node;
  if (!node) return getMissingNodeState(observed);
  // The run can end before a rejection is written: in an exit handler, or while a rollback is held.
  const isCutOff =
    node.phase === 'Running' ? observed.run?.ended : node.phase !== 'Succeeded';
  if (
    observed.kind.allowsRollback &&
    isCutOff &&
    resolution?.state === 'Rejected'
  )
    return { state: 'Rejected', reason: formatResolution(resolution) };
  if (node.phase === 'Running')
    return observed.run?.ended ? cancelled('The run has ended') : undefined;
  const rejection = findRejection(gate);
  const despite = rejection && `, although ${rejection.by} had rejected it`;
  if (observed.kind.allowsArgoCommands)
    return getConnectedEnd(observed, node, despite);
  if (node.phase === 'Succeeded' || !wasStopped(observed, node))
    return {
      state: 'Bypassed',
      reason: `The gate was ended outside the portal${despite ?? ''}${
        node.message ? `: ${node.message}` : ''
      }`,
    };
  return cancelled(node.message ?? 'The run has ended');
}

/** In a connected namespace, it is normal that Argo or its users end a gate. */
function getConnectedEnd(
  observed: ObservedWorkload,
  node: ArgoNode,
  despite: string | undefined,
): TerminalState {
  // Argo prints the user as a Go map.
  const message = node.message?.replace(
    /^Resumed by: map\[(.*)\]$/,
    (_all, user) =>
      user &&
      `Argo reports ${user.replace(/(User|Email|PreferredUsername):/g, '')}`,
  );
  const detail = message ? `. ${message}` : '';
  if (node.phase === 'Succeeded') {
    const { continuesAt = '' } = observed.run?.suspends.get(node.id) ?? {};
    const isExpired =
      Date.parse(node.finishedAt ?? '') >= Date.parse(continuesAt);
    const expiry = despite
      ? `Argo continued when the step's duration had passed${despite}`
      : "Argo continued without a decision, because the step's duration had passed";
    return {
      state: 'Bypassed',
      reason: isExpired
        ? expiry
        : `The run was resumed outside Backstage${despite ?? ''}${detail}`,
    };
  }
  if (wasStoppedOutside(observed))
    return {
      state: 'Cancelled',
      reason: 'The run was stopped outside Backstage',
    };
  return {
    state: 'Cancelled',
    reason: observed.run?.shutdown
      ? 'The run was stopped'
      : `The step was ended outside Backstage${detail}`,
  };
}

/** Returns the terminal state that an earlier reconcile recorded. Only a seal proves that the controller decided it. */
function getRecordedTerminalState(
  gate: ObservedGate,
): TerminalState | undefined {
  if (gate.state === 'opening' || gate.record.state === 'Waiting')
    return undefined;
  const { state, reason = state } = gate.record;
  if (state === 'Bypassed' || state === 'Cancelled') return { state, reason };
  const resolution = getResolution(gate);
  const shown = resolution && toShownResolution(gate.record, resolution);
  return shown?.state === state
    ? { state, reason: formatResolution(shown) }
    : undefined;
}

/** A gate with an unreadable node has not ended. The controller evaluates it again when the node is readable. */
function getMissingNodeState({
  run,
}: ObservedWorkload): TerminalState | undefined {
  const state = 'Cancelled';
  if (!run?.nodesProblem)
    return { state, reason: 'The run no longer has this gate' };
  return run.ended
    ? { state, reason: 'The run ended while its nodes were out of reach' }
    : undefined;
}

/** Argo fails waiting gates when a run is stopped or reaches its deadline. */
function wasStopped(observed: ObservedWorkload, node: ArgoNode): boolean {
  return (
    observed.run?.shutdown !== undefined ||
    observed.run?.ended === true ||
    /shutdown with strategy|exceeded its deadline/i.test(node.message ?? '')
  );
}
