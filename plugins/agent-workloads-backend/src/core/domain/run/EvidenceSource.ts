import type { ArgoNode } from '../argo/types';
import type { Run } from './Run';
import type { RunTrace } from './runTrace';

/** What the evidence of a gate depends on. The archive has it too. */
export interface EvidenceSource extends Pick<
  Run,
  'uid' | 'kind' | 'attempt' | 'outputs' | 'artifacts' | 'pipelineDigest'
> {
  nodes: Readonly<Record<string, Pick<ArgoNode, 'id' | 'children'>>>;
  graph: ReadonlyArray<Pick<Run['graph'][number], 'id' | 'displayName'>>;
  gates: ReadonlyArray<Pick<ArgoNode, 'id'>>;
  /** Absent in older records, and under older rules. */
  trace?: RunTrace;
}
