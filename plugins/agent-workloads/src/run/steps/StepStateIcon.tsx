import { useTheme } from '@material-ui/core/styles';
import type {
  ShownGateState,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ToneIcon } from '../../shared/components/ToneIcon';
import { useText } from '../../shared/hooks/useText';
import { getStepState } from '../../shared/theme/tone';
import { toneColor } from '../../shared/theme/toneColors';
import { visuallyHidden } from '../timeline/stepRows';

/** A step's state as an icon. Screen readers and a tooltip name it. */
export const StepStateIcon = (props: {
  step: NodeView;
  gate?: ShownGateState;
  className: string;
}) => {
  const t = useText();
  const theme = useTheme();
  const { tone, text } = getStepState(props.step, props.gate);
  return (
    <span
      className={props.className}
      title={t(text)}
      style={{ position: 'relative', color: toneColor(theme, tone) }}
    >
      <ToneIcon tone={tone} />
      <span style={visuallyHidden}>{t(text)}</span>
    </span>
  );
};
