/** Maps in order, with at most `limit` calls at the same time. */
export async function mapLimited<T, R>(
  items: readonly T[],
  limit: number,
  map: (item: T) => Promise<R>,
): Promise<R[]> {
  const results: R[] = [];
  // All workers share one queue. If one fails, its loop closes the generator, so the others stop too.
  const queue = inOrder(items);
  const work = async () => {
    for (const [index, item] of queue) results[index] = await map(item);
  };
  await Promise.all(Array.from({ length: limit }, work));
  return results;
}

function* inOrder<T>(items: readonly T[]): Generator<[number, T]> {
  yield* items.entries();
}
