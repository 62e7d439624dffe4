import type { ReactNode } from 'react';
import { Link } from '@backstage/core-components';
import Grid from '@material-ui/core/Grid';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { Definitions } from '../shared/components/Definitions';
import { EntityLink } from '../shared/components/EntityLink';
import { NextTimes } from './NextTimes';
import { PageContent } from '../shared/components/PageContent';
import { RunSkeleton } from '../shared/components/RunSkeleton';
import { sayWhen } from './sayWhen';
import { ScheduleControls } from './ScheduleControls';
import { ScheduleRuns } from './ScheduleRuns';
import { ScheduleStateLabel } from './ScheduleStateLabel';
import { Section } from '../shared/components/Section';
import { TabTitle } from '../shared/components/TabTitle';
import { Moment } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';
import { YamlSnippet } from '../shared/components/YamlSnippet';
import { useArrivalFocus } from '../shared/hooks/useArrivalFocus';
import { useLinks } from '../shared/hooks/useLinks';
import { useSchedule } from './useSchedules';
import { useTimeWords } from '../shared/hooks/useTimeWords';
import { useWorkloadRef } from '../shared/hooks/useWorkloadRef';
import { StopBanner } from '../stop/StopBanner';

const useStyles = makeStyles(theme => ({
  head: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(1, 2),
    marginTop: theme.spacing(0.5),
  },
  // An objective can be a page of instructions. The YAML below has all of it.
  title: {
    display: '-webkit-box',
    '-webkit-box-orient': 'vertical',
    '-webkit-line-clamp': 2,
    overflow: 'hidden',
    margin: 0,
    fontSize: '1.5rem',
    overflowWrap: 'anywhere',
  },
  actions: { marginLeft: 'auto' },
  manifest: {
    maxHeight: '50vh',
    marginTop: theme.spacing(2),
    overflow: 'auto',
  },
  notice: { marginBottom: theme.spacing(2), overflowWrap: 'anywhere' },
}));

/** The page of one schedule. */
export const SchedulePage = () => {
  const t = useText();
  const links = useLinks();
  const ref = useWorkloadRef();
  const query = useSchedule(ref);
  return (
    <PageContent>
      <Await
        query={query}
        failed={t('schedule.one.failed')}
        skeleton={<RunSkeleton />}
        gone={{
          place: ref,
          title: t('schedule.one.gone', { name: ref.name }),
          list: { to: links.schedules(), words: t('schedule.one.back') },
        }}
      >
        {schedule => <Loaded schedule={schedule} onChanged={query.refetch} />}
      </Await>
    </PageContent>
  );
};

type Props = { schedule: ScheduleView };

function Loaded({ schedule, onChanged }: Props & { onChanged(): void }) {
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const { problem, requester, objective } = schedule;
  return (
    <>
      <TabTitle>{schedule.name}</TabTitle>
      <StopBanner target={schedule} />
      <Link to={links.schedules()}>{t('schedule.one.back')}</Link>
      <div className={classes.head}>
        <Typography
          ref={useArrivalFocus<HTMLHeadingElement>()}
          tabIndex={-1}
          variant="h4"
          component="h1"
          className={classes.title}
        >
          {objective || schedule.name}
        </Typography>
        <ScheduleStateLabel schedule={schedule} />
        <div className={classes.actions}>
          <ScheduleControls schedule={schedule} onChanged={onChanged} />
        </div>
      </div>
      <Typography color="textSecondary" paragraph>
        {schedule.name}
      </Typography>
      {problem && (
        <Alert severity="error" className={classes.notice}>
          <AlertTitle>{t('schedule.one.problem')}</AlertTitle>
          {problem}
        </Alert>
      )}
      {!requester && (
        <Alert severity="warning" className={classes.notice}>
          <AlertTitle>{t('schedule.one.noRequester')}</AlertTitle>
          {t('schedule.one.noRequesterText')}
        </Alert>
      )}
      <Grid container spacing={2}>
        <Grid item xs={12} md={6}>
          <NextRuns schedule={schedule} />
          <ScheduleRuns schedule={schedule} />
        </Grid>
        <Grid item xs={12} md={6}>
          <Settings schedule={schedule} />
        </Grid>
      </Grid>
    </>
  );
}

function NextRuns({ schedule: { nextRuns, timing } }: Props) {
  const t = useText();
  const none = timing.suspend ? 'nextSuspended' : 'nextNone';
  return (
    <Section title={t('schedule.one.next')}>
      {nextRuns.length > 0 ? (
        <NextTimes times={nextRuns} timeZone={timing.timeZone} />
      ) : (
        t(`schedule.one.${none}`)
      )}
    </Section>
  );
}

function Settings({ schedule }: Props) {
  const t = useText();
  const classes = useStyles();
  const say = useTimeWords();
  const { timing, pipeline, requester, cluster, namespace } = schedule;
  const {
    startingDeadlineSeconds: deadline,
    successfulWorkloadsHistoryLimit: completed = 3,
    failedWorkloadsHistoryLimit: failed = 3,
  } = timing;
  const words = sayWhen(t, say, timing.schedule);
  const when: Array<[string, ReactNode]> = [
    [t('schedule.column.when'), words === timing.schedule ? undefined : words],
    [t('schedule.one.timeZone'), timing.timeZone ?? 'Etc/UTC'],
    [t('schedule.one.expression'), <code>{timing.schedule}</code>],
    [
      t('schedule.whenRunning.title'),
      t(`schedule.whenRunning.${timing.concurrencyPolicy ?? 'Allow'}`),
    ],
    [
      t('schedule.one.deadline'),
      deadline === undefined
        ? t('schedule.one.deadlineNone')
        : t('schedule.one.deadlineText', {
            duration: say.duration(deadline * 1000),
          }),
    ],
    [
      t('schedule.one.kept'),
      t('schedule.one.keptText', {
        completed: String(completed),
        failed: String(failed),
      }),
    ],
  ];
  const what: Array<[string, ReactNode]> = [
    [
      t('workload.meta.pipeline'),
      <span title={pipeline.name}>{pipeline.title ?? pipeline.name}</span>,
    ],
    [t('workload.meta.owner'), <EntityLink entityRef={schedule.owner} />],
    [t('workload.meta.requester'), <EntityLink entityRef={requester} />],
    [t('workload.meta.where'), `${cluster} / ${namespace}`],
    [t('schedule.one.created'), <Moment at={schedule.createdAt} />],
  ];
  return (
    <>
      <Section title={t('schedule.one.timing')}>
        <Definitions items={when} />
      </Section>
      <Section title={t('schedule.one.what')}>
        <Definitions items={what} />
        {schedule.manifest && (
          <div className={classes.manifest}>
            <YamlSnippet text={schedule.manifest} />
          </div>
        )}
      </Section>
    </>
  );
}
