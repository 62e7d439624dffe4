import Button from '@material-ui/core/Button';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { ErrorAlert } from '../../shared/components/ErrorAlert';
import { useUserEntityRef } from '../../shared/hooks/usePeople';
import { useText } from '../../shared/hooks/useText';
import { useRemind } from './useRemind';

/** Whether a gate waits for people, and the user can't decide. */
export const isWaitingForOthers = ({
  state,
  terms,
  missing,
  nobodyLeft,
  viewer,
}: GateView): boolean =>
  state === 'Waiting' &&
  terms.mode !== 'Policy' &&
  missing.length > 0 &&
  !nobodyLeft &&
  !viewer.mayDecide;

/** Lets the requester remind those who can decide. Nothing for other people. */
export const RemindButton = (props: {
  workload: WorkloadDetail;
  gate: GateView;
}) => {
  const { workload, gate } = props;
  const t = useText();
  const me = useUserEntityRef()?.toLowerCase();
  const remind = useRemind(workload, gate.nodeId);
  if (
    !me ||
    me !== workload.requester?.toLowerCase() ||
    !isWaitingForOthers(gate)
  )
    return null;
  return (
    <ButtonRow>
      <Button
        size="small"
        variant="outlined"
        color="primary"
        onClick={() => remind.mutate()}
      >
        {t('workload.banner.remind')}
      </Button>
      <span aria-live="polite">{remind.data && `${remind.data.message}.`}</span>
      {remind.error && (
        <ErrorAlert
          title={t('workload.banner.remindFailed')}
          error={remind.error}
        />
      )}
    </ButtonRow>
  );
};
