import type { Variables } from '../app/secrets';

export interface Plan {
  /** What it will do in the cluster, and what people should know before they agree. */
  lines: string[];
  changesCluster: boolean;
  /** True if its lines name something that people must fix themselves. */
  leavesWork?: boolean;
  /** True if its config already has the administrators and all settings. */
  isComplete?: boolean;
  /** What `apply` returns, in words. */
  secretNames: string[];
  /** Changes the cluster, and returns the secrets to save. */
  apply(): Variables;
}

/** A plan that leaves the cluster alone. */
export const toLocalPlan = (keys: Variables, lines: string[]): Plan => ({
  lines,
  changesCluster: false,
  secretNames: Object.keys(keys),
  apply: () => keys,
});
