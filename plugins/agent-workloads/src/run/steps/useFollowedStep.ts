import { useState } from 'react';
import {
  type AttemptView,
  isFinalPhase,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listShownFailures } from '../failures/failedSteps';
import { hasLog } from '../logs/logSteps';

/**
 * The step whose log is open while none is selected. A job keeps its last log open after the end, unless the card of a
 * failure shows one. An agent's result says more than its log.
 */
export function useFollowedStep(
  view: AttemptView,
  current: NodeView | undefined,
  isJob: boolean,
): NodeView | undefined {
  const [lastId, setLastId] = useState<string>();
  const hasEnded = isFinalPhase(view.phase);
  if (hasEnded && (!isJob || listShownFailures(view).length > 0))
    return undefined;
  // A step that starts beside this one must not take the log away from its reader.
  const step =
    view.nodes.find(({ id, phase }) => id === lastId && phase === 'Running') ??
    current;
  if (!step || !hasLog(step)) return undefined;
  if (step.id !== lastId) setLastId(step.id);
  return step;
}
