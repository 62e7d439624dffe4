import Box from '@material-ui/core/Box';
import type { ReactNode } from 'react';
import Grid from '@material-ui/core/Grid';
import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { Definitions } from '../shared/components/Definitions';
import { EntityLink } from '../shared/components/EntityLink';
import { Notice } from '../shared/components/Notice';
import { PageHeader } from '../shared/components/PageHeader';
import { PipelineLink } from '../shared/components/PipelineLink';
import { toHeadline } from '../shared/format/headline';
import { InheritedValues } from './InheritedValues';
import { NextTimes } from './NextTimes';
import { RunSkeleton } from '../shared/components/RunSkeleton';
import { formatSchedule } from './formatSchedule';
import { ScheduleControls } from './ScheduleControls';
import { ScheduleDifferences } from './ScheduleDifferences';
import { ScheduleRuns } from './ScheduleRuns';
import { ScheduleStateLabel } from './ScheduleStateLabel';
import { formatStartApproval } from '../gate/decision/formatStartApproval';
import { RefText } from '../shared/components/RefText';
import { useFindPipeline } from '../shared/hooks/useFindPipeline';
import { Section } from '../shared/components/Section';
import { RelativeTime } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';
import { YamlSnippet } from '../shared/components/YamlSnippet';
import { useLinks } from '../shared/hooks/useLinks';
import { useSchedule } from './useSchedules';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { useWorkloadRef } from '../shared/hooks/useWorkloadRef';
import { StopBanner } from '../stop/StopBanner';

/** The page of one schedule. */
export const SchedulePage = () => {
  const t = useText();
  const links = useLinks();
  const ref = useWorkloadRef();
  const query = useSchedule(ref);
  return (
    <Await
      query={query}
      errorTitle={t('schedule.one.failed')}
      skeleton={<RunSkeleton />}
      notFound={{
        resource: ref,
        title: t('schedule.one.gone', { name: ref.name }),
        list: { to: links.schedules(), label: t('schedule.one.back') },
      }}
    >
      {schedule => <ScheduleContent schedule={schedule} />}
    </Await>
  );
};

type Props = { schedule: ScheduleView };

function ScheduleContent({ schedule }: Props) {
  const t = useText();
  const links = useLinks();
  const { problem, requester, objective } = schedule;
  const { cluster, namespace, name, createdAt } = schedule;
  // Runs from before belong to another schedule of the same name.
  const scope = { cluster, namespace, schedule: name, createdSince: createdAt };
  return (
    <>
      <PageHeader
        title={toHeadline(objective) || schedule.name}
        back={{ to: links.schedules(), label: t('schedule.one.back') }}
        actions={<ScheduleControls schedule={schedule} />}
      >
        <Box mt={1}>
          <ScheduleStateLabel schedule={schedule} />
        </Box>
      </PageHeader>
      <StopBanner target={schedule} />
      {problem && (
        <Notice severity="error" title={t('schedule.one.problem')} gutterBottom>
          {problem}
        </Notice>
      )}
      {!requester && (
        <Notice
          severity="warning"
          title={t('schedule.one.noRequester')}
          gutterBottom
        >
          {t('schedule.one.noRequesterText')}
        </Notice>
      )}
      <ScheduleDifferences schedule={schedule} />
      <Grid container spacing={2}>
        <Grid item xs={12} md={6}>
          <NextRuns schedule={schedule} />
          <ScheduleRuns scope={scope} emptyText={t('schedule.one.runsNone')} />
        </Grid>
        <Grid item xs={12} md={6}>
          <Settings schedule={schedule} />
          <InheritedValues schedule={schedule} />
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
  const timeFormat = useTimeFormat();
  const { timing, requester, cluster, namespace } = schedule;
  const {
    startingDeadlineSeconds: deadline,
    successfulWorkloadsHistoryLimit: completed = 3,
    failedWorkloadsHistoryLimit: failed = 3,
  } = timing;
  const description = formatSchedule(t, timeFormat, timing.schedule);
  const timingItems: Array<[string, ReactNode]> = [
    [
      t('schedule.column.when'),
      description === timing.schedule ? undefined : description,
    ],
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
            duration: timeFormat.duration(deadline * 1000),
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
  const pipeline = useFindPipeline([schedule])(schedule);
  const approval = pipeline && formatStartApproval(t, pipeline).join(' ');
  const workloadItems: Array<[string, ReactNode]> = [
    [t('workload.meta.name'), schedule.name],
    [t('workload.meta.pipeline'), <PipelineLink workload={schedule} />],
    [
      t('pipelines.approval'),
      approval ? <RefText text={approval} /> : undefined,
    ],
    [t('workload.meta.owner'), <EntityLink entityRef={schedule.owner} />],
    [t('workload.meta.requester'), <EntityLink entityRef={requester} />],
    [t('workload.meta.where'), `${cluster} / ${namespace}`],
    [t('schedule.one.created'), <RelativeTime at={schedule.createdAt} />],
  ];
  return (
    <>
      <Section title={t('schedule.one.timing')}>
        <Definitions items={timingItems} />
      </Section>
      <Section title={t('schedule.one.what')}>
        <Definitions items={workloadItems} />
        {schedule.manifest && (
          <Box mt={2} maxHeight="50vh" overflow="auto">
            <YamlSnippet text={schedule.manifest} />
          </Box>
        )}
      </Section>
    </>
  );
}
