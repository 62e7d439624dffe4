/** A part of a long wait that a time axis leaves out. In milliseconds after the start. */
export type Cut = { from: number; to: number };

/** A wait is drawn at most this many times as long as the total running time. */
const MAX_WAIT_RATIO = 4;

type Work = { from: number; to?: number };

/**
 * Finds the parts to leave out, so that a gate that waited for a day does not hide steps of a minute. The last wait may
 * still go on, so its part has no end.
 */
export function cutLongWaits(work: readonly Work[]): Cut[] {
  const busy = mergeOverlapping(work);
  const length = busy.reduce((sum, { from, to }) => sum + to - from, 0);
  if (length === 0 || length === Infinity) {
    return [];
  }
  const starts = [...busy.slice(1).map(({ from }) => from), Infinity];
  return busy.flatMap(({ to }, i) => {
    const cut = {
      from: to + MAX_WAIT_RATIO * length,
      to: starts[i] ?? Infinity,
    };
    return cut.from < cut.to ? [cut] : [];
  });
}

/** Joins times that overlap. */
function mergeOverlapping(work: readonly Work[]): Cut[] {
  const all: Cut[] = [];
  for (const { from, to = Infinity } of [...work].sort(
    (a, b) => a.from - b.from,
  )) {
    const last = all.at(-1);
    if (last && from <= last.to) {
      last.to = Math.max(last.to, to);
    } else {
      all.push({ from, to });
    }
  }
  return all;
}

/** Converts a time to its position on the shortened axis. */
export function toAxisPosition(ms: number, cuts: readonly Cut[]): number {
  return cuts.reduce(
    (position, { from, to }) => position - Math.max(0, Math.min(ms, to) - from),
    ms,
  );
}

/** The inverse of `toAxisPosition`. */
export function fromAxisPosition(
  position: number,
  cuts: readonly Cut[],
): number {
  return cuts.reduce(
    (ms, { from, to }) => (ms > from ? ms + to - from : ms),
    position,
  );
}
