/** A version of the database. It changes in the database first, and is then copied to the cluster. */
export interface RestoreMarker {
  sequence: number;
  /** Random, because a restored database counts through the same numbers again. */
  token: string;
}

/** The marker in the cluster must be read first. Otherwise another replica could advance both between the two reads. */
export function compareMarkers({
  cluster,
  database,
}: {
  cluster: RestoreMarker | undefined;
  database: RestoreMarker | undefined;
}): 'new' | 'inSync' | 'clusterBehind' | 'restored' {
  if (!database) return cluster ? 'restored' : 'new';
  // A crash between the two writes, or a cluster that was rebuilt or restored itself.
  if (!cluster || cluster.sequence < database.sequence) return 'clusterBehind';
  return cluster.token === database.token ? 'inSync' : 'restored';
}

/** Compares whole seconds, because the times in a workload have no milliseconds. */
export function isBeforeRestore(
  time: string,
  restoredAt: string | undefined,
): boolean {
  const seconds = (text: string) => Math.floor(Date.parse(text) / 1000);
  return restoredAt !== undefined && seconds(time) < seconds(restoredAt);
}
