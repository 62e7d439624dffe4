import type { Run } from '../Run';
import { isStartGate } from './startGateId';

/**
 * The IDs of the gates that another gate stands for, oldest first. A retry repeats steps that the gates before it had
 * released, so its start gate takes over their terms, values and newer runs.
 */
export function listPassedGates(
  { gates }: Pick<Run, 'gates'>,
  gateId: string,
): string[] {
  return isStartGate(gateId)
    ? gates.flatMap(({ id, phase }) =>
        id !== gateId && phase === 'Succeeded' ? id : [],
      )
    : [];
}
