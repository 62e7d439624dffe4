/** What `showAllRuns` records in one namespace. */
export interface RunLimits {
  /** The finished runs that connecting it shows. */
  imported: number;
  /** The records of outside runs in the cluster. */
  records: number;
  /** The finished runs that can wait for a record. Further ones are skipped. */
  waiting: number;
}

export const RUN_LIMITS: RunLimits = {
  imported: 100,
  records: 1000,
  waiting: 1000,
};

/** How long the archive keeps an outside run without a gate. With hourly pruning, that is at most 30 days. */
export const GATELESS_RETENTION_MS = (30 * 24 - 1) * 60 * 60_000;
