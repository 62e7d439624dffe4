import { useTheme } from '@material-ui/core/styles';
import type {
  ShownGateState,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getStepState } from '../../shared/theme/tone';
import { toneColor } from '../../shared/theme/toneColors';
import { ToneIcon } from '../../shared/components/ToneIcon';
import { useText } from '../../shared/hooks/useText';

/** State of a step for tables with a thousand rows. Has no styles of its own, because they would take long. */
export const PlainState = (props: {
  step: NodeView;
  gate?: ShownGateState;
}) => {
  const t = useText();
  const theme = useTheme();
  const state = getStepState(props.step, props.gate);
  return (
    <span style={{ color: toneColor(theme, state.tone), fontWeight: 600 }}>
      <ToneIcon tone={state.tone} /> {t(state.text)}
    </span>
  );
};
