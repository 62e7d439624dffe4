import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The props of everything that shows one attempt of a workload. */
export type AttemptProps = { workload: WorkloadDetail; attempt: number };
