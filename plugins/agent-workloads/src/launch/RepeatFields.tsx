import FormControlLabel from '@material-ui/core/FormControlLabel';
import Switch from '@material-ui/core/Switch';
import { TimingFields } from '../schedules/TimingFields';
import { getDefaultTiming, type TimingForm } from '../schedules/timingForm';
import { useText } from '../shared/hooks/useText';

/** Turns a launch into a schedule. */
export const RepeatFields = (props: {
  /** Undefined if the workload is launched once. */
  value?: TimingForm;
  onChange(value: TimingForm | undefined): void;
}) => {
  const { value, onChange } = props;
  const t = useText();
  return (
    <>
      <FormControlLabel
        label={t('schedule.repeat.switch')}
        control={
          <Switch
            color="primary"
            checked={value !== undefined}
            onChange={(_, on) => onChange(on ? getDefaultTiming() : undefined)}
          />
        }
      />
      {value && <TimingFields form={value} onChange={onChange} />}
    </>
  );
};
