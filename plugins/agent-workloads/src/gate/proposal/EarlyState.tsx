import { StatusLabel } from '../../shared/components/StatusLabel';
import { useText } from '../../shared/hooks/useText';
import { stateOf } from './early';
import { OUTCOME_TONES } from '../outcome/outcomeTones';
import type { JudgedAction } from './proposal';

/** How far the backend is with an action that it began before people decided. */
export const EarlyState = ({ action }: { action: JudgedAction }) => {
  const t = useText();
  const state = stateOf(action);
  return (
    <StatusLabel tone={OUTCOME_TONES[state]}>
      {t(`gate.outcome.${state}`)}
    </StatusLabel>
  );
};
