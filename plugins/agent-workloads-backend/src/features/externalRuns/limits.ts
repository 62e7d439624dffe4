/** What `showAllRuns` records. */
export interface RunLimits {
  /** The finished runs that connecting a namespace shows. */
  imported: number;
  /** The same for a namespace that a pattern connects. */
  importedByPattern: number;
  /** The records of one namespace's outside runs in the cluster. */
  records: number;
  /** The same for all the namespaces of a cluster that patterns connect, together. */
  recordsOfPatterns: number;
  /** The finished runs of one namespace that can wait for a record. Further ones are skipped. */
  waiting: number;
}

export const RUN_LIMITS: RunLimits = {
  imported: 100,
  importedByPattern: 10,
  records: 1000,
  recordsOfPatterns: 10_000,
  waiting: 1000,
};
