import { useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import {
  isFinalPhase,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../shared/components/ButtonLink';
import { useText } from '../shared/hooks/useText';
import { useAttempt } from '../shared/hooks/useWorkload';
import { listEndingSteps } from './failures/failedSteps';
import { getDisabledReason, hasRunAgain, isRetrySuggested } from './controls';
import { type ControlAction } from './controlActions';
import { ControlDialog } from './ControlDialog';
import { ControlMenu } from './ControlMenu';
import { RetryDialog } from './RetryDialog';
import { RevokeButton } from './RevokeButton';
import { useControl } from './useControl';
import { useCopyLink } from './useCopyLink';
import { useSwitchAttempt } from './useAttemptParams';

const useStyles = makeStyles(theme => ({
  // Phones need the room for the title. The menu has the same action.
  wide: { [theme.breakpoints.down('xs')]: { display: 'none' } },
}));

/**
 * What people can do with a workload: the most likely as buttons, everything in a menu. An earlier attempt can only be
 * copied.
 */
export const RunControls = (props: {
  workload: WorkloadDetail;
  /** The attempt that the page shows. */
  attempt: number;
  /** True if the page shows a failed step's log, which has Retry beside its heading. */
  showsFailure: boolean;
}) => {
  const { workload, attempt } = props;
  const t = useText();
  const classes = useStyles();
  const { invalidate } = useControl();
  const [openAction, setOpenAction] = useState<ControlAction | 'retry'>();
  const switchAttempt = useSwitchAttempt();
  const open = (action: ControlAction | 'retry') => {
    // A link to a step names its attempt, which would keep the page from showing the next one.
    if (action === 'runAgain') switchAttempt();
    // No signal tells an ended run's page that its pipeline has changed.
    if (action === 'runAgain') invalidate();
    setOpenAction(action);
  };
  const copy = useCopyLink(workload, attempt);
  const isNewest = attempt === workload.attempt;
  // Beside Approve and Reject, Stop would look like a third answer.
  const waitsForMe = workload.gates.some(gate => gate.waitingForMe);
  // Of the workloads that are only in the archive, only outside runs can have controls.
  const hasControls = isNewest && workload.controls !== undefined;
  const view = useAttempt(workload, attempt).data;
  const hasFailedStep = view !== undefined && listEndingSteps(view).length > 0;
  const primaryAction =
    hasRunAgain(workload) &&
    getDisabledReason(workload, 'runAgain') === undefined
      ? 'runAgain'
      : 'stop';
  return (
    <>
      {hasControls &&
        hasFailedStep &&
        !props.showsFailure &&
        isRetrySuggested(workload) && (
          <Button
            variant="contained"
            color="primary"
            className={classes.wide}
            onClick={() => open('retry')}
          >
            {t('control.retry')}
          </Button>
        )}
      {hasControls &&
        !(waitsForMe && primaryAction === 'stop') &&
        getDisabledReason(workload, primaryAction) === undefined && (
          <Button
            variant="outlined"
            color="primary"
            className={classes.wide}
            onClick={() => open(primaryAction)}
          >
            {t(`control.${primaryAction}`)}
          </Button>
        )}
      {copy.link &&
        (!hasControls ||
          (workload.external &&
            isFinalPhase(workload.phase) &&
            (!hasRunAgain(workload) || workload.external.workflowDeleted))) && (
          <ButtonLink to={copy.link} variant="outlined" color="primary">
            {t('control.copy')}
          </ButtonLink>
        )}
      {hasControls && (
        <ControlMenu
          workload={workload}
          copyLink={copy.link}
          copyRefusal={copy.refusal}
          onChoose={open}
        />
      )}
      {workload.canRevoke && <RevokeButton workload={workload} />}
      {openAction === 'retry' && (
        <RetryDialog
          workload={workload}
          onClose={() => setOpenAction(undefined)}
        />
      )}
      {openAction && openAction !== 'retry' && (
        <ControlDialog
          action={openAction}
          runs={[workload]}
          displayed={workload}
          onClose={() => setOpenAction(undefined)}
        />
      )}
    </>
  );
};
