import type {
  GateState,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getStateText,
  type Standing,
  stateOfStep,
  toneOfGate,
  toneOfState,
} from '../theme/tone';
import { StatusLabel } from './StatusLabel';
import { useText } from '../hooks/useText';

/** State of a workload. */
export const StateLabel = ({ of }: { of: Standing }) => {
  const t = useText();
  return (
    <StatusLabel tone={toneOfState(of)}>{t(getStateText(of))}</StatusLabel>
  );
};

/** State of a step. For a gate, the state of the gate. */
export const StepStateLabel = (props: {
  step: Pick<NodeView, 'phase' | 'blocked' | 'tries'>;
  gate?: GateState;
}) => {
  const t = useText();
  const state = stateOfStep(props.step, props.gate);
  return <StatusLabel tone={state.tone}>{t(state.text)}</StatusLabel>;
};

export const GateStateLabel = ({ state }: { state: GateState }) => {
  const t = useText();
  return (
    <StatusLabel tone={toneOfGate(state)}>
      {t(`common.gateState.${state}`)}
    </StatusLabel>
  );
};
