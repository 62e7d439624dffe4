import Button from '@material-ui/core/Button';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { makeStyles } from '@material-ui/core/styles';
import Switch from '@material-ui/core/Switch';
import Alert from '@material-ui/lab/Alert';
import type {
  PipelineView,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { TimingFields } from '../schedules/TimingFields';
import { startTiming, type TimingForm } from '../schedules/timingForm';
import { sayProblem } from '../form/sayProblem';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { useTries } from '../form/useTries';
import { LaunchFields } from './LaunchFields';
import type { LaunchForm } from './launchForm';
import type { LaunchProblems } from './launchProblems';

const useStyles = makeStyles(theme => ({
  root: { maxWidth: 860 },
  wrong: { marginBottom: theme.spacing(2) },
  buttons: { display: 'flex', gap: theme.spacing(1.5) },
  // Far from the main button, because clearing can't be undone.
  clear: { marginLeft: 'auto' },
}));

/** The form of a launch. Continues to the review when all fields are valid. */
export const LaunchDetails = (props: {
  pipeline: PipelineView;
  form: LaunchForm;
  /** Undefined if the workload is launched once. */
  repeat?: TimingForm;
  /** The schedule that gets another workload. It has its name and its times. */
  schedule?: ScheduleView;
  owners: readonly string[];
  problems: LaunchProblems;
  onChange(change: Partial<LaunchForm>): void;
  onRepeat(repeat: TimingForm | undefined): void;
  /** Undefined if there is nothing to clear. */
  onClear?(): void;
  onBack(): void;
  onReview(): void;
}) => {
  const { pipeline, form, repeat, schedule, owners, problems, onClear } = props;
  const t = useText();
  const classes = useStyles();
  const tries = useTries<HTMLDivElement>();
  const isWrong = Object.keys(problems).length > 0;
  return (
    <div className={classes.root} ref={tries.form}>
      <Section title={pipeline.title}>
        <LaunchFields
          pipeline={pipeline}
          form={form}
          owners={owners}
          isNamed={schedule !== undefined}
          say={field =>
            tries.isTried ? sayProblem(t, problems[field]) : undefined
          }
          onChange={props.onChange}
        />
      </Section>
      {!schedule && (
        <Section
          title={t('schedule.repeat.title')}
          aside={
            <FormControlLabel
              label={t('schedule.repeat.switch')}
              labelPlacement="start"
              control={
                <Switch
                  color="primary"
                  checked={repeat !== undefined}
                  onChange={(_, on) =>
                    props.onRepeat(on ? startTiming() : undefined)
                  }
                />
              }
            />
          }
        >
          {repeat ? (
            <TimingFields form={repeat} onChange={props.onRepeat} />
          ) : (
            t('schedule.repeat.help')
          )}
        </Section>
      )}
      {tries.isTried && isWrong && (
        <Alert severity="error" className={classes.wrong}>
          {t('launch.form.fix')}
        </Alert>
      )}
      <div className={classes.buttons}>
        <Button onClick={props.onBack}>{t('launch.form.back')}</Button>
        <Button
          variant="contained"
          color="primary"
          onClick={isWrong ? tries.refuse : props.onReview}
        >
          {t('launch.form.review')}
        </Button>
        {onClear && (
          <Button
            className={classes.clear}
            onClick={() => {
              onClear();
              tries.reset();
              tries.form.current?.querySelector('textarea')?.focus();
            }}
          >
            {t('launch.form.reset')}
          </Button>
        )}
      </div>
    </div>
  );
};
