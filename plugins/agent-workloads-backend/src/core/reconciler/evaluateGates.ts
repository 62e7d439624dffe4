import type { ObservedWorkload } from '../domain/workload/observed';
import { type PolicyAnswers, evaluateGatePolicy } from './evaluateGatePolicy';
import type { ReconcilerPorts } from './ports';
import { mapGates, type RunContext, openRunFiles } from './runContext';
import {
  isOpenGate,
  type WaitingGate,
  type OpenGate,
  type ResolvingGate,
} from '../domain/gate/gateStates';
import { getVerifiedProposal } from '../domain/gate/evidence';
import { hasBackendActions } from '../domain/actions/actionDescriptors';
import { readOtherGates } from '../storage/runFiles/readOtherGates';
import { mergeSharedActionRecords } from '../domain/gate/sharedActions';
import { toUnreadable } from './observeGates';
import { PREVIOUS_MOUNT } from '../domain/contract/runFiles';

/** The workload, and what the policies said at its waiting gates, by node id. */
export interface EvaluatedWorkload {
  observed: ObservedWorkload;
  answers: ReadonlyMap<string, PolicyAnswers>;
}

/** Reads the actions of the gates whose evidence was read, and asks the policies. Writes nothing. */
export async function evaluateGates(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  signal: AbortSignal,
): Promise<EvaluatedWorkload> {
  const answers = new Map<string, PolicyAnswers>();
  const gates = await mapGates(observed, signal, async (seen, context) => {
    if (!isOpenGate(seen) || !seen.check) return seen;
    const gate = await withActions(ports, context, seen);
    if (gate.state === 'resolving')
      return withSentBackDiff(ports, context, gate);
    if (gate.state === 'executing') return gate;
    // The policy must not decide without a figure that only an outage hides.
    const problem = observed.usageUnavailable;
    const waiting: WaitingGate =
      problem && gate.check?.kind === 'same'
        ? { ...gate, check: { kind: 'unreadable', problem } }
        : gate;
    // Under an emergency stop there is no verdict, so nothing counts toward a daily limit.
    if (observed.stops.blocker) return waiting;
    // Evaluate even if people have decided: an action that the policy denies never runs.
    const result = await evaluateGatePolicy(ports, context, waiting);
    if (result.kind === 'failed') return { ...waiting, verdict: result };
    answers.set(gate.nodeId, result);
    return waiting;
  });
  return { observed: { ...observed, gates }, answers };
}

/** If the other gates are unreadable, so is this one, because the actions that they share are unknown. */
async function withActions(
  ports: ReconcilerPorts,
  context: RunContext,
  gate: OpenGate,
): Promise<OpenGate> {
  const { nodeId, check } = gate;
  const proposal = getVerifiedProposal(check);
  if (check?.kind !== 'same' || !proposal || !hasBackendActions(proposal))
    return gate;
  try {
    const files = openRunFiles(ports, context);
    const { descriptorResult, items } = await files.getGateActions(nodeId);
    if ('problem' in descriptorResult)
      return {
        ...gate,
        check: { kind: 'invalid', problem: descriptorResult.problem },
      };
    const descriptors = descriptorResult.uses;
    const otherGates = await readOtherGates(files, {
      nodeId,
      proposal,
      descriptors,
    });
    const actionRecords = mergeSharedActionRecords(items, otherGates);
    return {
      ...gate,
      check: { ...check, descriptors },
      otherGates,
      actionRecords,
    };
  } catch (error) {
    return { ...gate, check: toUnreadable(ports, gate, error) };
  }
}

async function withSentBackDiff(
  ports: ReconcilerPorts,
  context: RunContext,
  gate: ResolvingGate,
): Promise<ResolvingGate> {
  const { check, resolution } = gate;
  return resolution.sentBack &&
    check?.kind === 'same' &&
    context.run.mountedFiles.has(PREVIOUS_MOUNT)
    ? {
        ...gate,
        sentBackDiff: await openRunFiles(ports, context).readDiff(check.files),
      }
    : gate;
}
