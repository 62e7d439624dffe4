import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Links } from '../shared/hooks/useLinks';
import { GateChip } from './GateChip';
import { StateLabel } from '../shared/components/PhaseLabel';

/** For whom a run waits, at each gate, or else its state. */
export const RunState = (props: { run: WorkloadSummary; links: Links }) => {
  const { run, links } = props;
  if (run.gates.length === 0) {
    return <StateLabel of={run} />;
  }
  return (
    <>
      {run.gates.map(gate => (
        <div key={gate.nodeId} style={{ whiteSpace: 'nowrap' }}>
          <GateChip
            gate={gate}
            isNamed={run.gates.length > 1}
            to={links.gate(run, gate)}
          />
        </div>
      ))}
    </>
  );
};
