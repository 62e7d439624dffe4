import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { wasInterrupted } from './listStepFailures';

/** What a step and each of its tries have in common. */
type Execution = Pick<
  NodeView,
  'phase' | 'message' | 'startedAt' | 'finishedAt' | 'stopped'
>;

/** Marks a step and its tries if a stop interrupted them. Only Argo's message tells, which not everybody may read. */
export function markStopped(step: NodeView): NodeView {
  return mapExecutions(step, each =>
    wasInterrupted(each) ? { ...each, stopped: true } : each,
  );
}

/** Ends what was still going when its run ended. Argo doesn't finish the steps of a deleted run. */
export function endUnfinished(step: NodeView, finishedAt: string): NodeView {
  return mapExecutions(step, each => {
    if (!each.startedAt || each.finishedAt) return each;
    return step.type === 'Pod' && ['Pending', 'Running'].includes(each.phase)
      ? { ...each, finishedAt, phase: 'Failed', stopped: true }
      : { ...each, finishedAt };
  });
}

function mapExecutions(
  step: NodeView,
  change: <T extends Execution>(execution: T) => T,
): NodeView {
  const changed = change(step);
  return step.tries ? { ...changed, tries: step.tries.map(change) } : changed;
}
