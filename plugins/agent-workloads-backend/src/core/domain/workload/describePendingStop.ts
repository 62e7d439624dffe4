import { isInExitHandler } from '../argo/nodes/locateNode';
import type { ObservedWorkload } from './observed';

/** Says that somebody has stopped a run which Argo hasn't ended. Undefined while its exit handler runs. */
export function describePendingStop({
  run,
  stop,
}: ObservedWorkload): string | undefined {
  const strategy = stop?.strategy ?? run?.shutdown;
  if (!run || run.ended || !strategy) return undefined;
  const isExiting = run.graph.some(
    step => isInExitHandler(step) && step.startedAt && !step.finishedAt,
  );
  if (isExiting) return undefined;
  const lockHint =
    run.locks.waiting.length > 0 && strategy === 'Stop'
      ? 'Argo may not stop a run that waits for a lock. To end it now, terminate it'
      : undefined;
  if (stop) {
    const asked = `${
      stop.by ?? 'spec.shutdown'
    } asked to ${strategy.toLowerCase()} the run, and Argo hasn't ended it yet`;
    return lockHint ? `${asked}. ${lockHint}` : asked;
  }
  // A rejection or a limit also stops a run, and has its own message unless the stop is stuck.
  const hint = run.suspended
    ? "Argo doesn't end a run that is suspended as a whole. To end it now, stop it in Backstage"
    : lockHint;
  return hint && `The run was stopped in Argo, but hasn't ended yet. ${hint}`;
}
