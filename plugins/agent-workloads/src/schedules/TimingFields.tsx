import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import { useNow } from '../shared/hooks/useNow';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import {
  listNextTimes,
  FREQUENCIES,
  type TimingForm,
  getTimingProblems,
  WHEN_RUNNING,
  withFrequency,
} from './timingForm';
import { FormField } from '../form/FormField';
import { NextTimes } from './NextTimes';
import { TimeZoneField } from './TimeZoneField';
import { formatProblem } from '../form/formatProblem';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  fields: {
    display: 'grid',
    gridTemplateColumns: 'repeat(auto-fit, minmax(240px, 1fr))',
    gap: theme.spacing(2.5, 2),
  },
  next: { gridColumn: '1 / -1' },
}));

const DAYS_OF_WEEK = [1, 2, 3, 4, 5, 6, 0];
const DAYS_OF_MONTH = Array.from({ length: 31 }, (_, i) => String(i + 1));

/** When a schedule launches, and its next times while people type. */
export const TimingFields = (props: {
  form: TimingForm;
  onChange(form: TimingForm): void;
}) => {
  const { form, onChange } = props;
  const t = useText();
  const timeFormat = useTimeFormat();
  const classes = useStyles();
  const now = useNow(60_000);
  const problems = getTimingProblems(form);
  const times = listNextTimes(form, now);
  const change = (some: Partial<TimingForm>) => onChange({ ...form, ...some });
  return (
    <div className={classes.fields}>
      <FormField
        label={t('schedule.form.every')}
        value={form.every}
        options={FREQUENCIES.map(each => [
          each,
          t(`schedule.form.rhythm.${each}`),
        ])}
        onChange={value =>
          onChange(
            withFrequency(
              form,
              FREQUENCIES.find(each => each === value) ?? 'day',
            ),
          )
        }
      />
      {form.every === 'week' && (
        <FormField
          label={t('schedule.form.weekday')}
          value={form.weekday}
          options={DAYS_OF_WEEK.map(day => [
            String(day),
            timeFormat.weekday(day),
          ])}
          onChange={weekday => change({ weekday })}
        />
      )}
      {form.every === 'month' && (
        <FormField
          label={t('schedule.form.dayOfMonth')}
          help={
            Number(form.dayOfMonth) > 28
              ? t('schedule.form.shortMonths')
              : undefined
          }
          value={form.dayOfMonth}
          options={DAYS_OF_MONTH.map(day => [day, day])}
          onChange={dayOfMonth => change({ dayOfMonth })}
        />
      )}
      {form.every === 'cron' ? (
        <FormField
          label={t('schedule.one.expression')}
          help={t('schedule.form.cronHelp')}
          value={form.cron}
          problem={formatProblem(t, problems.cron)}
          onChange={cron => change({ cron })}
        />
      ) : (
        <FormField
          type="time"
          label={t('schedule.form.time')}
          value={form.time}
          problem={formatProblem(t, problems.time)}
          onChange={time => change({ time })}
        />
      )}
      <TimeZoneField
        value={form.timeZone}
        problem={
          problems.timeZone &&
          t('schedule.form.noZone', { zone: form.timeZone })
        }
        onChange={timeZone => change({ timeZone })}
      />
      <FormField
        label={t('schedule.whenRunning.title')}
        value={form.whenRunning}
        options={WHEN_RUNNING.map(each => [
          each,
          t(`schedule.whenRunning.${each}`),
        ])}
        onChange={value =>
          change({
            whenRunning: WHEN_RUNNING.find(each => each === value) ?? 'Forbid',
          })
        }
      />
      <div className={classes.next}>
        <Typography component="h2" style={{ fontWeight: 600 }}>
          {t('schedule.one.next')}
        </Typography>
        {times.length > 0 ? (
          <NextTimes times={times} timeZone={form.timeZone} />
        ) : (
          t('schedule.form.next')
        )}
      </div>
    </div>
  );
};
