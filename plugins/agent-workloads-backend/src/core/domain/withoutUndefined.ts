/** Removes undefined fields as JSON does, so that a status equals the one in the cluster, and a response matches its schema. */
export function withoutUndefined<T extends object>(object: T): T {
  return Object.fromEntries(
    Object.entries(object).filter(([, value]) => value !== undefined),
  ) as T;
}
