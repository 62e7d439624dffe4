import { useId, useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import { useNavigate } from 'react-router-dom';
import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../shared/components/ButtonLink';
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

const useStyles = makeStyles(theme => ({
  buttons: { display: 'flex', flexWrap: 'wrap', gap: theme.spacing(1) },
  refusal: { color: theme.palette.text.secondary },
}));

/** Buttons to run, to change and to delete a schedule. If that is not possible, they say why. */
export const ScheduleControls = (props: {
  schedule: ScheduleView;
  onChanged(): void;
}) => {
  const { schedule, onChanged } = props;
  const t = useText();
  const classes = useStyles();
  const id = useId();
  const [openAction, setOpenAction] = useState<Action>();
  const links = useLinks();
  const { refusals, timing } = schedule;
  const close = () => setOpenAction(undefined);
  const dialog = {
    schedule,
    onClose: close,
    onChanged() {
      close();
      onChanged();
    },
  };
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
      <div className={classes.buttons}>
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
      </div>
      {(['run', 'change', 'delete'] as const).map(
        need =>
          refusals[need] && (
            <div key={need} id={`${id}${need}`} className={classes.refusal}>
              {t(`schedule.refused.${need}`, { reason: refusals[need] })}
            </div>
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
  onChanged(): void;
}) {
  const { schedule, action, onClose, onChanged } = props;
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
      onChanged();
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
