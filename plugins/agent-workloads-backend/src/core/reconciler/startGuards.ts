import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getErrorMessage } from '../domain/text';
import type { EffectProblem } from '../domain/workload/observed';
import type { ClusterStore, ObjectRef } from '../kube/ClusterStore';

/** An attempt that is valid and about to get its Workflow. */
export interface PendingStart {
  store: ClusterStore;
  workload: AgentWorkload;
  attempt: number;
  signal: AbortSignal;
}

/** Why an attempt stays Pending. `reason` is the CamelCase reason of the condition `Succeeded`. */
export interface StartHold {
  reason: string;
  message: string;
}

/** Returns undefined to let the attempt start. It can be asked again about the same attempt, and the start can still fail. */
export type StartGuard = (
  start: PendingStart,
) => Promise<StartHold | undefined>;

/** Reconciles a held workload now. Without `ref`, it reconciles all workloads that haven't started. */
export type WakeWorkloads = (ref?: ObjectRef) => void;

/** Reason of an attempt that is held because a guard threw. */
export const START_GUARD_FAILED = 'StartGuardFailed';

/** Returns the hold of the first guard that has one. */
export async function checkStartGuards(
  guards: readonly StartGuard[],
  start: PendingStart,
): Promise<EffectProblem | undefined> {
  for (const guard of guards) {
    let hold: StartHold | undefined;
    try {
      hold = await guard(start);
    } catch (error) {
      start.signal.throwIfAborted();
      hold = {
        reason: START_GUARD_FAILED,
        message: `The controller couldn't check whether this run may start, and will retry: ${getErrorMessage(
          error,
        )}`,
      };
    }
    if (hold)
      return {
        code: hold.reason,
        field: '',
        message: hold.message,
        isHold: true,
      };
  }
  return undefined;
}
