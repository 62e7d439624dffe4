/** The tabs of a workload's page, as in its URL. `timeline` is Details, with the timeline first. */
export type WorkloadTab =
  'overview' | 'gate' | 'artifacts' | 'details' | 'timeline';
