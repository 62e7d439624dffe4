import type { GateView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatGateLabel } from '../../gate/gates';
import { RefText } from '../../shared/components/RefText';
import type { Text } from '../../shared/hooks/useText';

/** A loop can have hundreds of gates, which their own tab lists. */
const MAX_GATES = 2;

/** Who approved or answered at the latest gates, as facts for the header. `gates` has the newest first. */
export function listApprovers(
  t: Text,
  gates: readonly GateView[],
): JSX.Element[] {
  return gates
    .flatMap(gate => {
      const { outcome, standing: state = gate.state } = gate;
      const hasPassed =
        state === 'Approved' || state === 'Changed' || state === 'Answered';
      if (!outcome || !hasPassed) return [];
      const people = outcome.by.filter(by => by !== 'policy');
      const text =
        people.length > 0
          ? t(`workload.meta.by${state}`, { people: people.join(', ') })
          : t('workload.meta.autoApproved');
      return (
        <>
          {gates.length > 1 && `${formatGateLabel(t, gate)}: `}
          <RefText text={text} />
        </>
      );
    })
    .slice(0, MAX_GATES)
    .reverse();
}
