import type { Sealer } from './Sealer';

/** True if `read` accepts a seal that becomes invalid when the retired keys are removed. */
export function needsRetiredKey(
  sealer: Sealer,
  read: (sealer: Sealer) => unknown,
): boolean {
  let isNeeded = false;
  read({
    seal: (...record) => sealer.seal(...record),
    findSealer: (...record) => sealer.findSealer(...record),
    verify(...record) {
      const found = sealer.findSealer(...record);
      if (found && found !== sealer) isNeeded = true;
      return found !== undefined;
    },
  });
  return isNeeded;
}
