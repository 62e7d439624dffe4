import {
  addAmounts,
  type PortalResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../../shared/hooks/useText';
import { isEarly, type JudgedAction } from './proposal';
import { formatSums } from '../../shared/format/formatSums';

const TROUBLES = ['failed', 'perhapsDone', 'waiting', 'notDone'] as const;

type Begun = Pick<JudgedAction, 'portal'>;

export const stateOf = ({ portal }: Begun): PortalResult['state'] =>
  portal?.result?.state ?? 'queued';

/** True if the backend began the action early, and has not finished it. */
export const isOnItsWay = (action: Begun): boolean =>
  isEarly(action) && ['queued', 'running'].includes(stateOf(action));

export const hasTrouble = (action: Begun): boolean =>
  TROUBLES.some(state => state === stateOf(action));

/** E.g. "4 auto-approved actions (137.50 EUR) are running. 1 action failed." Empty if the backend began nothing early. */
export function formatEarly(t: Text, actions: readonly JudgedAction[]): string {
  const early = actions.filter(isEarly);
  const fine = early.filter(action => !hasTrouble(action));
  const sum = formatSums(t, addAmounts(fine).sums);
  const how = fine.some(isOnItsWay) ? 'onTheirWay' : 'done';
  return [
    fine.length > 0 &&
      t(`gate.early.${how}`, { count: fine.length, sum: sum && ` (${sum})` }),
    ...TROUBLES.map(state => {
      const count = early.filter(action => stateOf(action) === state).length;
      return count > 0 && t(`gate.early.${state}`, { count });
    }),
  ]
    .filter(Boolean)
    .join(' ');
}
