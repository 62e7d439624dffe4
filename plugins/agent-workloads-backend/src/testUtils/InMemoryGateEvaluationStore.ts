import type {
  GateEvaluation,
  GateEvaluationStore,
} from '../core/policy/GateEvaluationStore';
import type { PipelineKey } from '../core/policy/findPolicy';

/** Past gates of one pipeline. */
export class InMemoryGateEvaluationStore
  implements
    Pick<GateEvaluationStore, 'recordOpened' | 'add' | 'hasApproved' | 'prune'>
{
  readonly all: GateEvaluation[] = [];
  /** Pipelines whose gates were open. */
  readonly opened: string[] = [];

  async recordOpened(_cluster: string, { pipeline }: PipelineKey) {
    this.opened.push(pipeline);
  }

  async add(_cluster: string, _pipeline: PipelineKey, one: GateEvaluation) {
    this.all.push(one);
  }

  async hasApproved(_cluster: string, _pipeline: PipelineKey, digest: string) {
    return this.all.some(
      ({ pipelineDigest, outcome, byPolicy }) =>
        pipelineDigest === digest && outcome === 'Approved' && !byPolicy,
    );
  }

  async prune() {
    this.all.length = 0;
  }
}
