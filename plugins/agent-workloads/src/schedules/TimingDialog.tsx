import { useState } from 'react';
import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useScheduleActions } from './useSchedules';
import {
  toTimingForm,
  toScheduleTiming,
  getTimingProblems,
} from './timingForm';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { TimingFields } from './TimingFields';
import { toHeadline } from '../shared/format/headline';
import { useText } from '../shared/hooks/useText';

/** Changes when a schedule launches. Keeps its other settings. */
export const TimingDialog = (props: {
  schedule: ScheduleView;
  onClose(): void;
}) => {
  const { onClose } = props;
  const t = useText();
  const { change } = useScheduleActions();
  // Keep the version that the dialog opened with, even if the page refetches
  // the schedule.
  const [original] = useState(props.schedule);
  const [form, setForm] = useState(() => toTimingForm(original.timing));
  const save = async () => {
    await change(original, toScheduleTiming(form));
    onClose();
  };
  return (
    <ConfirmDialog
      title={t('control.title', {
        action: t('schedule.action.edit'),
        name: toHeadline(original.objective) || original.name,
      })}
      action={t('schedule.action.save')}
      disabled={Object.keys(getTimingProblems(form)).length > 0}
      onConfirm={save}
      onClose={onClose}
    >
      <TimingFields form={form} onChange={setForm} />
      <div>{t('schedule.effect.edit')}</div>
    </ConfirmDialog>
  );
};
