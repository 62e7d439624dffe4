import type {
  NodeView,
  ShownGateState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getStateText,
  type RunStatus,
  getStepState,
  getGateTone,
  getRunTone,
} from '../theme/tone';
import { StatusLabel } from './StatusLabel';
import { useText } from '../hooks/useText';

/** State of a workload. */
export const StateLabel = ({ run }: { run: RunStatus }) => {
  const t = useText();
  return (
    <StatusLabel tone={getRunTone(run)}>{t(getStateText(run))}</StatusLabel>
  );
};

/** State of a step. For a gate, the state of the gate. */
export const StepStateLabel = (props: {
  step: Pick<NodeView, 'phase' | 'blocked' | 'tries'>;
  gate?: ShownGateState;
}) => {
  const t = useText();
  const state = getStepState(props.step, props.gate);
  return <StatusLabel tone={state.tone}>{t(state.text)}</StatusLabel>;
};

export const GateStateLabel = ({ state }: { state: ShownGateState }) => {
  const t = useText();
  return (
    <StatusLabel tone={getGateTone(state)}>
      {t(`common.gateState.${state}`)}
    </StatusLabel>
  );
};
