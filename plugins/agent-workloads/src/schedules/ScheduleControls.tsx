import { useId, useState } from 'react';
import Button from '@material-ui/core/Button';
import { useNavigate } from 'react-router-dom';
import type {
  ScheduleView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../shared/components/ButtonLink';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { useLinks } from '../shared/hooks/useLinks';
import { useScheduleActions } from './useSchedules';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { TimingDialog } from './TimingDialog';
import { toHeadline } from '../shared/format/headline';
import { useText } from '../shared/hooks/useText';

type Action = 'run' | 'edit' | 'suspend' | 'resume' | 'delete';

/** The key in a schedule's `refusals` that applies to an action. */
const getRequiredPermission = (action: Action) =>
  action === 'run' || action === 'delete' ? action : 'change';

/** Buttons to run, to change and to delete a schedule. If that is not possible, they say why. */
export const ScheduleControls = ({ schedule }: { schedule: ScheduleView }) => {
  const t = useText();
  const id = useId();
  const [openAction, setOpenAction] = useState<Action>();
  const links = useLinks();
  const { refusals, timing } = schedule;
  const dialog = { schedule, onClose: () => setOpenAction(undefined) };
  const renderButton = (action: Action) => {
    const permission = getRequiredPermission(action);
    return (
      <Button
        variant="outlined"
        color="primary"
        disabled={refusals[permission] !== undefined}
        aria-describedby={refusals[permission] && `${id}${permission}`}
        onClick={() => setOpenAction(action)}
      >
        {t(`schedule.action.${action}`)}
      </Button>
    );
  };
  return (
    <div>
      <ButtonRow>
        {renderButton('run')}
        {!refusals.change && !refusals.run && (
          <ButtonLink
            to={links.changeSchedule(schedule)}
            variant="outlined"
            color="primary"
          >
            {t('schedule.action.workload')}
          </ButtonLink>
        )}
        {renderButton('edit')}
        {renderButton(timing.suspend ? 'resume' : 'suspend')}
        {renderButton('delete')}
      </ButtonRow>
      {(['run', 'change', 'delete'] as const).map(
        permission =>
          refusals[permission] && (
            <Muted as="div" key={permission} id={`${id}${permission}`}>
              <RefText
                text={t(`schedule.refused.${permission}`, {
                  reason: refusals[permission],
                })}
              />
            </Muted>
          ),
      )}
      {openAction === 'edit' && <TimingDialog {...dialog} />}
      {openAction && openAction !== 'edit' && (
        <ActionDialog {...dialog} action={openAction} />
      )}
    </div>
  );
};

function ActionDialog(props: {
  schedule: ScheduleView;
  action: Exclude<Action, 'edit'>;
  onClose(): void;
}) {
  const { schedule, action, onClose } = props;
  const t = useText();
  const { change, remove, run } = useScheduleActions();
  const links = useLinks();
  const navigate = useNavigate();
  const [warned, setWarned] = useState<WorkloadDetail>();
  const handleConfirm = async () => {
    if (warned) {
      navigate(links.workload(warned));
    } else if (action === 'run') {
      const launched = await run(schedule);
      if (launched.warnings?.length) setWarned(launched);
      else navigate(links.workload(launched));
    } else if (action === 'delete') {
      await remove(schedule);
      navigate(links.schedules());
    } else {
      await change(schedule, { suspend: action === 'suspend' });
      onClose();
    }
  };
  const actionName = t(`schedule.action.${action}`);
  return (
    <ConfirmDialog
      title={t('control.title', {
        action: actionName,
        name: toHeadline(schedule.objective) || schedule.name,
      })}
      action={warned ? t('schedule.warned.open') : actionName}
      isDone={warned !== undefined}
      onConfirm={handleConfirm}
      onClose={onClose}
    >
      {warned ? (
        <Notice
          severity="warning"
          title={t('schedule.warned.title')}
          items={warned.warnings?.map(text => (
            <RefText text={text} />
          ))}
        >
          {t('schedule.warned.text')}
        </Notice>
      ) : (
        t(`schedule.effect.${action}`)
      )}
    </ConfirmDialog>
  );
}
