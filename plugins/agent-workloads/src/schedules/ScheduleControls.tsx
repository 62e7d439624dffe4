import { useId, useState } from 'react';
import Button from '@material-ui/core/Button';
import { useNavigate } from 'react-router-dom';
import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../shared/components/ButtonLink';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Muted } from '../shared/components/Muted';
import { newIdempotencyKey } from '../shared/idempotencyKey';
import { useLinks } from '../shared/hooks/useLinks';
import { useScheduleActions } from './useSchedules';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { TimingDialog } from './TimingDialog';
import { useText } from '../shared/hooks/useText';

type Action = 'run' | 'edit' | 'suspend' | 'resume' | 'delete';

/** What each button needs. */
const needOf = (action: Action) =>
  action === 'run' || action === 'delete' ? action : 'change';

/** Buttons to run, to change and to delete a schedule. If that is not possible, they say why. */
export const ScheduleControls = ({ schedule }: { schedule: ScheduleView }) => {
  const t = useText();
  const id = useId();
  const [openAction, setOpenAction] = useState<Action>();
  const links = useLinks();
  const { refusals, timing } = schedule;
  const dialog = { schedule, onClose: () => setOpenAction(undefined) };
  const button = (action: Action) => {
    const need = needOf(action);
    return (
      <Button
        variant="outlined"
        color="primary"
        disabled={refusals[need] !== undefined}
        aria-describedby={refusals[need] && `${id}${need}`}
        onClick={() => setOpenAction(action)}
      >
        {t(`schedule.action.${action}`)}
      </Button>
    );
  };
  return (
    <div>
      <ButtonRow>
        {button('run')}
        {!refusals.change && !refusals.run && (
          <ButtonLink
            to={links.changeSchedule(schedule)}
            variant="outlined"
            color="primary"
          >
            {t('schedule.action.workload')}
          </ButtonLink>
        )}
        {button('edit')}
        {button(timing.suspend ? 'resume' : 'suspend')}
        {button('delete')}
      </ButtonRow>
      {(['run', 'change', 'delete'] as const).map(
        need =>
          refusals[need] && (
            <Muted as="div" key={need} id={`${id}${need}`}>
              {t(`schedule.refused.${need}`, { reason: refusals[need] })}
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
  // The portal launches once, also if an answer is lost and the user clicks again.
  const [click] = useState(newIdempotencyKey);
  const links = useLinks();
  const navigate = useNavigate();
  const act = async () => {
    if (action === 'run') {
      navigate(links.workload(await run(schedule, click)));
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
      title={t('control.title', { action: actionName, name: schedule.name })}
      action={actionName}
      onConfirm={act}
      onClose={onClose}
    >
      {t(`schedule.effect.${action}`)}
    </ConfirmDialog>
  );
}
