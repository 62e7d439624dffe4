import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatNames } from '../formatNames';
import { listStepFailures } from '../run/listStepFailures';

/**
 * Names the failed steps of a run that succeeded anyway, without the items of loops, which are values. If every item of
 * a loop failed, the work wasn't done.
 */
export function describeFailedSteps(
  steps: readonly NodeView[],
): { text: string; isFailure: boolean } | undefined {
  const failures = listStepFailures(steps, []).filter(
    ({ effect }) => effect === 'Tolerated',
  );
  if (failures.length === 0) return undefined;
  const lost = failures.find(
    ({ loop, nodeIds }) => loop && nodeIds.length >= loop.total,
  );
  if (lost?.loop)
    return {
      text: `Every item of ${lost.loop.name} failed, although Argo reports a success`,
      isFailure: true,
    };
  const count = failures.reduce((sum, { nodeIds }) => sum + nodeIds.length, 0);
  const names = failures.map(({ loop, nodeIds }) =>
    loop
      ? `${loop.name} (${nodeIds.length} of ${loop.total})`
      : (steps.find(({ id }) => id === nodeIds[0])?.displayName ?? ''),
  );
  return {
    text: `${count} ${
      count === 1 ? 'step' : 'steps'
    } failed without ending the run: ${formatNames(names)}`,
    isFailure: false,
  };
}
