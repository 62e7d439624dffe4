/** A URL to read, with the target URL that led to it. */
export interface Entry {
  url: string;
  seed: string;
  depth: number;
}

/**
 * Returns the next entries to read. Alternates between target URLs, breadth first within each. The order depends only
 * on the pages, so a resumed crawl continues in the same order.
 */
export function nextEntries(
  frontier: readonly Entry[],
  readBySeed: ReadonlyMap<string, number>,
  count: number,
): Entry[] {
  const read = new Map(readBySeed);
  const rest = [...frontier];
  const chosen: Entry[] = [];
  const countRead = ({ seed }: Entry) => read.get(seed) ?? 0;
  while (chosen.length < count && rest.length > 0) {
    const entry = rest.reduce((best, other) =>
      countRead(other) < countRead(best) ? other : best,
    );
    rest.splice(rest.indexOf(entry), 1);
    chosen.push(entry);
    read.set(entry.seed, countRead(entry) + 1);
  }
  return chosen;
}

/** Adds new entries in order, up to a limit per target URL. */
export function extendFrontier(
  frontier: readonly Entry[],
  known: ReadonlySet<string>,
  found: readonly Entry[],
  limitPerSeed: number,
): { frontier: Entry[]; dropped: number } {
  const seen = new Set([...known, ...frontier.map(entry => entry.url)]);
  const next = [...frontier];
  const perSeed = new Map<string, number>();
  for (const entry of next) {
    perSeed.set(entry.seed, (perSeed.get(entry.seed) ?? 0) + 1);
  }
  let dropped = 0;
  for (const entry of found) {
    if (seen.has(entry.url)) {
      continue;
    }
    seen.add(entry.url);
    const waiting = perSeed.get(entry.seed) ?? 0;
    if (waiting >= limitPerSeed) {
      dropped += 1;
      continue;
    }
    perSeed.set(entry.seed, waiting + 1);
    next.push(entry);
  }
  return { frontier: next, dropped };
}
