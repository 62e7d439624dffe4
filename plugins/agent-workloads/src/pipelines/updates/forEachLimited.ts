/** Enough to save time, and few enough to leave the scaffolder's workers and the API server to others. */
const MAX_CONCURRENT = 3;

/** Calls `act` for a few items at a time, in their order. */
export async function forEachLimited<T>(
  items: readonly T[],
  act: (item: T) => Promise<void>,
): Promise<void> {
  const queue = [...items];
  const work = async () => {
    for (let item = queue.shift(); item !== undefined; item = queue.shift())
      await act(item);
  };
  await Promise.all(Array.from({ length: MAX_CONCURRENT }, work));
}
