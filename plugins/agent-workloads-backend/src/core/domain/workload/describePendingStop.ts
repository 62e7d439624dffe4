import { isInExitHandler } from '../argo/nodes/locateNode';
import type { ObservedWorkload } from './observed';

/** Says that somebody has stopped a run which Argo hasn't ended. Undefined while its exit handler runs. */
export function describePendingStop({
  run,
  stop,
}: ObservedWorkload): string | undefined {
  if (!run || run.ended || !stop) return undefined;
  const isExiting = run.graph.some(
    step => isInExitHandler(step) && step.startedAt && !step.finishedAt,
  );
  if (isExiting) return undefined;
  const asked = `${
    stop.by ?? 'spec.shutdown'
  } asked to ${stop.strategy.toLowerCase()} the run, and Argo hasn't ended it yet`;
  return run.locks.waiting.length > 0 && stop.strategy === 'Stop'
    ? `${asked}. Argo may not stop a run that waits for a lock. To end it now, terminate it`
    : asked;
}
