import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Another workload that made the same change. */
export interface RelatedWorkload {
  uid: string;
  /** Whether the user who started the new run may read this one and its files. Undefined if nobody has checked. */
  isReadable?: boolean;
  /** True if the new workload may be its retry, and so must not repeat its actions. It then has the same name. */
  mayBeRetried?: boolean;
  /** It wasn't created before this time. */
  since: string;
}

export type RelatedWorkloadSource = (
  workload: AgentWorkload,
) => Promise<RelatedWorkload[]>;
