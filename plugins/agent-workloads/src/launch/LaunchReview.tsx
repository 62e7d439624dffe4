import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import type {
  LaunchPreview,
  LaunchRequest,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { TermsList } from '../gate/decision/TermsList';
import { NextTimes } from '../schedules/NextTimes';
import { sayWhen } from '../schedules/sayWhen';
import { nextTimes, type TimingForm, timingOf } from '../schedules/timingForm';
import { Await } from '../shared/components/Await';
import { Failure } from '../shared/components/Failure';
import { FoldedSection } from '../shared/components/FoldedSection';
import { RefText } from '../shared/components/RefText';
import { Section } from '../shared/components/Section';
import { useNow } from '../shared/hooks/useNow';
import { useText } from '../shared/hooks/useText';
import { useTimeWords } from '../shared/hooks/useTimeWords';
import { YamlSnippet } from '../shared/components/YamlSnippet';
import { type OverruledValue, overruledValues } from './overruledValues';
import { useLaunch } from './useLaunch';

const useStyles = makeStyles(theme => ({
  alert: { margin: theme.spacing(0, 0, 2) },
  list: {
    margin: 0,
    paddingLeft: theme.spacing(2.5),
    overflowWrap: 'anywhere',
    // A command has a line of its own.
    whiteSpace: 'pre-line',
  },
  // Limited, so that a long objective does not push the launch button away.
  manifest: { maxHeight: '50vh', overflow: 'auto' },
  buttons: { display: 'flex', gap: theme.spacing(1.5) },
}));

/** Shows what the launch would create and the terms of its gates. Then launches it. */
export const LaunchReview = (props: {
  request: LaunchRequest;
  hasGates: boolean;
  /** Undefined if the workload is launched once. */
  repeat?: TimingForm;
  /** The schedule that launches this from now on. */
  schedule?: ScheduleView;
  idempotencyKey: string;
  onBack(): void;
  onLaunched(): void;
}) => {
  const { hasGates, repeat, schedule, onBack } = props;
  const t = useText();
  const classes = useStyles();
  const { preview, launch } = useLaunch(props);
  const say = (word: 'launch' | 'launching' | 'launchFailed' | 'manifest') => {
    if (schedule) return t(`schedule.change.${word}`);
    return t(repeat ? `schedule.repeat.${word}` : `launch.review.${word}`);
  };
  const isLaunching = launch.isPending || launch.isSuccess;
  const isReady = preview.data?.problems.length === 0;
  return (
    <>
      {repeat && <RepeatSummary repeat={repeat} />}
      <Await query={preview} failed={t('launch.review.failed')} skeleton={360}>
        {({ problems, terms, manifest, warnings }) => (
          <>
            <Verdict problems={problems} warnings={warnings} />
            {hasGates && (
              <Overruled values={overruledValues(props.request, terms)} />
            )}
            {hasGates && (
              <Section title={t('launch.review.terms')}>
                <TermsList
                  terms={terms}
                  seconds={props.request.timeouts?.suspendGate ?? 1800}
                />
              </Section>
            )}
            <FoldedSection title={say('manifest')} isOpen={!hasGates}>
              <div className={classes.manifest}>
                <YamlSnippet text={manifest} />
              </div>
            </FoldedSection>
          </>
        )}
      </Await>
      {launch.error && (
        <Failure
          title={say('launchFailed')}
          error={launch.error}
          className={classes.alert}
        />
      )}
      <div className={classes.buttons}>
        <Button onClick={onBack}>{t('launch.review.edit')}</Button>
        <Button
          variant="contained"
          color="primary"
          disabled={!isReady || isLaunching}
          onClick={() => launch.mutate()}
        >
          {say(isLaunching ? 'launching' : 'launch')}
        </Button>
      </div>
    </>
  );
};

function RepeatSummary({ repeat }: { repeat: TimingForm }) {
  const t = useText();
  const say = useTimeWords();
  const now = useNow(60_000);
  const { schedule } = timingOf(repeat);
  return (
    <Section title={t('schedule.one.next')}>
      {sayWhen(t, say, schedule)},{' '}
      <NextTimes times={nextTimes(repeat, now)} timeZone={repeat.timeZone} />
    </Section>
  );
}

/** Says which values of the form do not count, so that nobody waits for their effect. */
function Overruled({ values }: { values: readonly OverruledValue[] }) {
  const t = useText();
  const classes = useStyles();
  if (values.length === 0) return null;
  return (
    <Alert severity="warning" className={classes.alert}>
      <AlertTitle>{t('launch.review.overruled.title')}</AlertTitle>
      <ul className={classes.list}>
        {values.map(value => {
          const label = t(`launch.field.${value.field}.title`);
          return (
            <li key={value.field}>
              {'given' in value
                ? t('launch.review.overruled.number', {
                    label,
                    given: value.given,
                    counts: value.counts,
                  })
                : t('launch.review.overruled.choice', { label })}
            </li>
          );
        })}
      </ul>
    </Alert>
  );
}

/** Says whether the workload can run, or why not. Warnings stop nobody. */
function Verdict({
  problems,
  warnings,
}: Pick<LaunchPreview, 'problems' | 'warnings'>) {
  const t = useText();
  const classes = useStyles();
  if (problems.length + warnings.length === 0)
    return (
      <Alert severity="success" className={classes.alert}>
        {t('launch.review.ok')}
      </Alert>
    );
  const lists = [
    { severity: 'error', title: 'problems', items: problems },
    {
      severity: 'warning',
      title: 'warnings',
      items: warnings.map(message => ({ message, field: undefined })),
    },
  ] as const;
  return (
    <>
      {lists
        .filter(({ items }) => items.length > 0)
        .map(({ severity, title, items }) => (
          <Alert key={title} severity={severity} className={classes.alert}>
            <AlertTitle>{t(`launch.review.${title}`)}</AlertTitle>
            <ul className={classes.list}>
              {items.map(({ field, message }) => (
                <li key={`${field} ${message}`}>
                  {field && <strong>{field}: </strong>}
                  <RefText text={message} />
                </li>
              ))}
            </ul>
          </Alert>
        ))}
    </>
  );
}
