import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { useText } from '../../shared/hooks/useText';
import { ParameterList } from './ParameterList';
import {
  isChanged,
  pairParameters,
  type Parameters,
  getParameterView,
} from './parameters';

/** What an approver asked for earlier, where it differs from the action as it is proposed now. */
export const RequestedChange = (props: {
  action: ProposedAction;
  requested: Parameters | 'excluded';
}) => {
  const { action, requested } = props;
  const t = useText();
  if (requested === 'excluded')
    return (
      <div>
        <strong>{t('gate.requested.excluded')}</strong>
      </div>
    );
  const shown = getParameterView(action);
  const differences = pairParameters(
    shown.select(action.parameters),
    shown.select(requested),
  )
    .filter(isChanged)
    // Without the arrow of an edit, because approving does not apply these values.
    .map(pair => ({ ...pair, before: pair.after }));
  return (
    <ButtonRow>
      <strong>
        {t(`gate.requested.${differences.length > 0 ? 'instead' : 'applied'}`)}
      </strong>
      <ParameterList schema={shown.schema} pairs={differences} />
    </ButtonRow>
  );
};
