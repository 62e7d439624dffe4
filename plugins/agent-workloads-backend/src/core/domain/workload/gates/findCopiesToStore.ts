import { isNodeRunning } from '../../gate/gateStates';
import type { MissingCopies } from '../../run/calls/templateCopies';
import type { ObservedWorkload } from '../observed';

/** The copies of referenced templates that a launched run of a connected namespace needs before a gate opens. */
export function findCopiesToStore({
  kind,
  run,
  gates,
  connection,
  lookup,
}: ObservedWorkload): MissingCopies | undefined {
  if (kind.name !== 'connected' || !connection || !run) return undefined;
  const waiting = gates.filter(isNodeRunning);
  const isOpening = waiting.some(({ state }) => state === 'opening');
  if (!isOpening && !(run.isAwaitingStart && waiting.length > 0))
    return undefined;
  const copies = run.findMissingCopies(lookup);
  // A stored start gate may have opened without any copy. Adding them changes its digest, so that nobody can approve it.
  return isOpening || !copies.hasCopies ? copies : undefined;
}
