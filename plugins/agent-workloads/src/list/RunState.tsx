import {
  errorCause,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Links } from '../shared/hooks/useLinks';
import { GateChip } from './GateChip';
import { TruncatedText } from '../shared/components/TruncatedText';
import { StateLabel } from '../shared/components/PhaseLabel';
import { splitBudgetLink } from '../shared/format/splitBudgetLink';
import { getShownState } from '../shared/theme/tone';
import { WaitReason } from './WaitReason';

/** Who a run is waiting for at each gate, or else its state. */
export const RunState = ({
  run,
  links,
}: {
  run: WorkloadSummary;
  links: Links;
}) => (
  <div style={{ display: 'grid', justifyItems: 'start', gap: 2 }}>
    {run.gates.length === 0 && <StateLabel run={run} />}
    {run.gates.map(gate => (
      <GateChip
        key={gate.nodeId}
        gate={gate}
        omitsAge
        isNamed={run.gates.length > 1}
        to={links.gate(run, gate)}
      />
    ))}
  </div>
);

/** Why a run failed, waits or can't start. */
export const RunProblem = ({ run }: { run: WorkloadSummary }) => {
  // Its label says as much.
  if (run.wait?.state === 'Paused') return null;
  if (run.wait)
    return (
      <div style={{ overflowWrap: 'anywhere', whiteSpace: 'normal' }}>
        <WaitReason cluster={run.cluster} wait={run.wait} />
      </div>
    );
  const failure = getShownState(run) === 'Failed' ? run.message : undefined;
  const waiting =
    run.phase === 'Pending' && run.message && splitBudgetLink(run.message).text;
  const problem = failure
    ? (errorCause(failure) ?? failure)
    : (run.blocked ?? waiting);
  return problem ? <TruncatedText text={problem} /> : null;
};
