import type { GateCase, GateCases } from '../core/policy/GateCases';
import type { PipelineKey } from '../core/policy/findPolicy';

/** Past gates of one pipeline. */
export class InMemoryGateCases
  implements Pick<GateCases, 'open' | 'add' | 'hasApproved' | 'prune'>
{
  readonly all: GateCase[] = [];
  /** Pipelines whose gates were open. */
  readonly opened: string[] = [];

  async open(_cluster: string, { pipeline }: PipelineKey) {
    this.opened.push(pipeline);
  }

  async add(_cluster: string, _pipeline: PipelineKey, one: GateCase) {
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
