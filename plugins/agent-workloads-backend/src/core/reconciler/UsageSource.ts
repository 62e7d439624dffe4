import type { ModelUsage } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ObservedWorkload } from '../domain/workload/observed';

/** Knows what the steps of an attempt reported about their model calls. */
export interface UsageSource {
  /** Called in every reconcile. Stores what is new. If it rejects, the reconcile is retried. */
  observe(
    observed: ObservedWorkload,
    signal: AbortSignal,
  ): Promise<Pick<ObservedWorkload, 'usage' | 'usageUnavailable'>>;
  get(workloadUid: string, attempt: number): Promise<ModelUsage | undefined>;
}
