import { StatusLabel } from '../../shared/components/StatusLabel';
import { useText } from '../../shared/hooks/useText';
import { getActionState } from './early';
import { OUTCOME_TONES } from '../outcome/outcomeTones';
import type { EvaluatedAction } from './proposal';

/** The status of an action that started before the gate was decided. */
export const EarlyState = ({ action }: { action: EvaluatedAction }) => {
  const t = useText();
  const state = getActionState(action);
  return (
    <StatusLabel tone={OUTCOME_TONES[state]}>
      {t(`gate.outcome.${state}`)}
    </StatusLabel>
  );
};
