import {
  addAmounts,
  type PortalResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../../shared/hooks/useText';
import { isEarly, type EvaluatedAction } from './proposal';
import { formatSums } from '../../shared/format/formatSums';

const PROBLEM_STATES = ['failed', 'perhapsDone', 'waiting', 'notDone'] as const;

type StartedAction = Pick<EvaluatedAction, 'portal'>;

export const getActionState = ({
  portal,
}: StartedAction): PortalResult['state'] => portal?.result?.state ?? 'queued';

/** True if the backend began the action early, and has not finished it. */
export const isRunningEarly = (action: StartedAction): boolean =>
  isEarly(action) && ['queued', 'running'].includes(getActionState(action));

export const hasProblem = (action: StartedAction): boolean =>
  PROBLEM_STATES.some(state => state === getActionState(action));

/** E.g. "4 auto-approved actions (137.50 EUR) are running. 1 action failed." Empty if the backend began nothing early. */
export function formatEarlyActions(
  t: Text,
  actions: readonly EvaluatedAction[],
): string {
  const early = actions.filter(isEarly);
  const healthy = early.filter(action => !hasProblem(action));
  const sum = formatSums(t, addAmounts(healthy).sums);
  const progressKey = healthy.some(isRunningEarly) ? 'onTheirWay' : 'done';
  return [
    healthy.length > 0 &&
      t(`gate.early.${progressKey}`, {
        count: healthy.length,
        sum: sum && ` (${sum})`,
      }),
    ...PROBLEM_STATES.map(state => {
      const count = early.filter(
        action => getActionState(action) === state,
      ).length;
      return count > 0 && t(`gate.early.${state}`, { count });
    }),
  ]
    .filter(Boolean)
    .join(' ');
}
