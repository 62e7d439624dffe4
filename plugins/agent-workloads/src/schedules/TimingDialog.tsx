import { useState } from 'react';
import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useScheduleActions } from './useSchedules';
import { formOfTiming, timingOf, timingProblems } from './timingForm';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { TimingFields } from './TimingFields';
import { useText } from '../shared/hooks/useText';

/** Changes when a schedule launches. Keeps its other settings. */
export const TimingDialog = (props: {
  schedule: ScheduleView;
  onClose(): void;
}) => {
  const { onClose } = props;
  const t = useText();
  const { change } = useScheduleActions();
  // The page may load a newer one, but the user changes this one.
  const [seen] = useState(props.schedule);
  const [form, setForm] = useState(() => formOfTiming(seen.timing));
  const save = async () => {
    await change(seen, timingOf(form));
    onClose();
  };
  return (
    <ConfirmDialog
      title={t('control.title', {
        action: t('schedule.action.edit'),
        name: seen.name,
      })}
      action={t('schedule.action.save')}
      disabled={Object.keys(timingProblems(form)).length > 0}
      onConfirm={save}
      onClose={onClose}
    >
      <TimingFields form={form} onChange={setForm} />
      <div>{t('schedule.effect.edit')}</div>
    </ConfirmDialog>
  );
};
