import { Link } from '@backstage/core-components';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';

/** Leads from a gate that a retry didn't reopen to the attempt before. */
export const InheritedNote = (props: {
  workload: WorkloadDetail;
  gate: GateView;
}) => {
  const { attempt, nodeId } = props.gate;
  const t = useText();
  const links = useLinks();
  return (
    <div>
      {t(`gate.decisions.${props.workload.external ? 'inherited' : 'kept'}`)}{' '}
      {/* A retry after the workload has left the cluster starts a new one. */}
      {attempt > 1 && (
        <Link
          underline="always"
          to={links.workload(props.workload, 'gate', {
            attempt: attempt - 1,
            gate: nodeId,
          })}
        >
          {t('gate.decisions.earlierAttempt', { attempt: String(attempt - 1) })}
        </Link>
      )}
    </div>
  );
};
