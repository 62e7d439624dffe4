import { Link } from '@backstage/core-components';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../shared/components/Notice';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';

/** Links from an earlier attempt to the latest one. */
export const NewestAttempt = ({ workload }: { workload: WorkloadDetail }) => {
  const t = useText();
  const links = useLinks();
  const { gates } = workload;
  const gate = gates.find(({ waitingForMe }) => waitingForMe) ?? gates[0];
  const waits = gate?.waitingForMe ? 'waitsForYou' : 'waits';
  return (
    <Notice severity="info" gutterBottom>
      <Link
        to={gate ? links.gate(workload, gate) : links.workload(workload)}
        underline="always"
        color="inherit"
      >
        {t(`workload.newest.${gate ? waits : 'runs'}`, {
          attempt: String(workload.attempt),
        })}
      </Link>
    </Notice>
  );
};
