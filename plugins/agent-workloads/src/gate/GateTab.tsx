import { useId } from 'react';
import MenuItem from '@material-ui/core/MenuItem';
import TextField from '@material-ui/core/TextField';
import {
  type GateView,
  hasRunEnded,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EmptyState } from '../shared/components/EmptyState';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useText } from '../shared/hooks/useText';
import { ConnectedGatePanel } from './ConnectedGatePanel';
import { GatePanel } from './GatePanel';
import { chooseGate } from './gates';

/** The gates of the current attempt, with evidence and decision form. */
export const GateTab = ({ workload }: { workload: WorkloadDetail }) => {
  const t = useText();
  const [gateInUrl, setGateInUrl] = useSearchParam('gate');
  const gate = chooseGate(workload.gateHistory, gateInUrl);

  if (!gate) {
    return hasRunEnded(workload) ? (
      <EmptyState title={t('gate.never')} text={t('gate.neverText')} />
    ) : (
      <EmptyState title={t('gate.none')} text={t('gate.noneText')} />
    );
  }
  const Panel = workload.connection ? ConnectedGatePanel : GatePanel;
  return (
    <>
      {workload.gateHistory.length > 1 && (
        <GateSwitch
          gates={workload.gateHistory}
          value={gate.nodeId}
          onChange={setGateInUrl}
        />
      )}
      <Panel
        key={`${gate.workflowUid}/${gate.nodeId}`}
        workload={workload}
        gate={gate}
      />
    </>
  );
};

function GateSwitch(props: {
  gates: readonly GateView[];
  value: string;
  onChange(nodeId: string): void;
}) {
  const t = useText();
  return (
    <TextField
      id={useId()}
      select
      label={t('gate.choose')}
      value={props.value}
      style={{ minWidth: 280, maxWidth: '100%', marginBottom: 16 }}
      onChange={event => props.onChange(event.target.value)}
    >
      {props.gates.map(gate => (
        <MenuItem key={gate.nodeId} value={gate.nodeId}>
          {gate.beforeStart ? t('gate.start.title') : (gate.title ?? gate.name)}{' '}
          · {t(`common.gateState.${gate.standing ?? gate.state}`)}
        </MenuItem>
      ))}
    </TextField>
  );
}
