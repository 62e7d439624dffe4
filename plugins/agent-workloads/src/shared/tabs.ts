/** The tabs of a workload's page that other pages link to, as in its URL. */
export type WorkloadTab = 'overview' | 'gate' | 'artifacts' | 'logs';
