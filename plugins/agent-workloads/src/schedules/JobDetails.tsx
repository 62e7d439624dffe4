import type {
  CronWorkflowView,
  JobView,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import Box from '@material-ui/core/Box';
import Grid from '@material-ui/core/Grid';
import type { ReactNode } from 'react';
import { SHOWN_RUN_VALUES, ValueList } from '../gate/context/ValueList';
import { formatStartApproval } from '../gate/decision/formatStartApproval';
import { Await } from '../shared/components/Await';
import { CommandSnippet } from '../shared/components/CommandSnippet';
import { Definitions } from '../shared/components/Definitions';
import { EntityLink } from '../shared/components/EntityLink';
import { Muted } from '../shared/components/Muted';
import { PipelineLink } from '../shared/components/PipelineLink';
import { RefText } from '../shared/components/RefText';
import { Section } from '../shared/components/Section';
import { RelativeTime } from '../shared/components/Times';
import { YamlSnippet } from '../shared/components/YamlSnippet';
import { formatArgoCommand } from '../shared/format/formatArgoCommand';
import { useFreshPipelines } from '../shared/hooks/usePipelines';
import type { ServerQuery } from '../shared/hooks/useServerQuery';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { formatSchedule, formatTimeZone } from './formatSchedule';
import { NextTimes } from './NextTimes';
import { ScheduleValues } from './ScheduleValues';

type Props = {
  job: JobView;
  schedule?: ScheduleView;
  cron: ServerQuery<CronWorkflowView>;
};
type Items = Array<[string, ReactNode]>;

const NOTE = { margin: '8px 0 0' };

/** A job's next runs and settings, and what its runs get. */
export function JobDetails(props: Props) {
  const { job, schedule, cron } = props;
  const t = useText();
  if (job.kind === 'Template') return <Settings {...props} />;
  return (
    <Grid container spacing={2}>
      <Grid item xs={12} md={6}>
        <Section title={t('schedule.one.next')}>
          <NextRuns job={job} />
        </Section>
        <Settings {...props} />
      </Grid>
      <Grid item xs={12} md={6}>
        {schedule ? <Launch schedule={schedule} /> : <Values cron={cron} />}
      </Grid>
    </Grid>
  );
}

function NextRuns({ job }: { job: JobView }) {
  const t = useText();
  const { kind, state, nextRuns, timeZone, isConditional } = job;
  if (state === 'CannotStart') return t('schedule.one.nextCannotStart');
  if (state === 'Suspended' && kind === 'Schedule')
    return t('schedule.one.nextSuspended');
  if (state === 'Suspended' || state === 'Stopped')
    return t(`schedule.cron.one.${state}`);
  if (!nextRuns && kind === 'CronWorkflow')
    return t('schedule.cron.one.nextUnknown');
  if (!nextRuns?.length) return t('schedule.one.nextNone');
  return (
    <>
      <NextTimes times={nextRuns} timeZone={timeZone} />
      {!timeZone && kind === 'CronWorkflow' && (
        <Muted as="p" style={NOTE}>
          {t('schedule.cron.one.assumesUtc')}
        </Muted>
      )}
      {isConditional && (
        <Muted as="p" style={NOTE}>
          {t('schedule.cron.one.conditional')}
        </Muted>
      )}
    </>
  );
}

function Settings({ job, schedule, cron: { data: cron } }: Props) {
  const t = useText();
  const timeFormat = useTimeFormat();
  const when = job.schedules.map((expression, index) => {
    const words = formatSchedule(t, timeFormat, expression);
    return (
      <div key={index}>
        {words !== expression && `${words}: `}
        <code>{expression}</code>
      </div>
    );
  });
  const { createdAt } = schedule ?? cron ?? {};
  const policy = schedule
    ? (schedule.timing.concurrencyPolicy ?? 'Allow')
    : cron?.concurrencyPolicy;
  const {
    startingDeadlineSeconds: deadline,
    successfulWorkloadsHistoryLimit: completed = 3,
    failedWorkloadsHistoryLimit: failed = 3,
  } = schedule?.timing ?? {};
  const timing: Items = [
    [t('schedule.column.when'), when],
    [t('schedule.one.timeZone'), formatTimeZone(t, job)],
    [
      t('schedule.whenRunning.title'),
      policy && t(`schedule.whenRunning.${policy}`),
    ],
  ];
  const ofSchedule: Items = [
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
    [t('workload.meta.name'), job.name],
  ];
  const items: Items = [
    ...(job.kind === 'Template' ? [] : timing),
    ...(schedule ? ofSchedule : []),
    [t('workload.meta.pipeline'), <PipelineLink workload={job} />],
    [t('workload.meta.owner'), <EntityLink entityRef={job.owner} />],
    [t('schedule.cron.one.namespace'), `${job.cluster} / ${job.namespace}`],
    [t('schedule.one.created'), createdAt && <RelativeTime at={createdAt} />],
  ];
  const verb = cron?.state === 'Suspended' ? 'resume' : 'suspend';
  const hasButton = cron?.refusals && !cron.refusals.suspend;
  const command =
    cron && !hasButton && formatArgoCommand(`cron ${verb}`, cron.name, cron);
  return (
    <Section title={t('schedule.cron.one.settings')}>
      <Definitions items={items} />
      {job.kind === 'CronWorkflow' && (
        <Muted as="p" style={NOTE}>
          {t('schedule.cron.one.kind')}{' '}
          {command && t(`schedule.cron.one.${verb}`, { cluster: job.cluster })}
        </Muted>
      )}
      {command && <CommandSnippet commands={[command]} />}
    </Section>
  );
}

function Launch({ schedule }: { schedule: ScheduleView }) {
  const t = useText();
  const { requester, manifest, authors = [], hasUnknownAuthor } = schedule;
  const hasOtherAuthors =
    authors.length > 0 && (authors.length > 1 || hasUnknownAuthor);
  const chosenBy = [
    ...authors,
    ...(hasUnknownAuthor ? [t('schedule.one.unknownAuthor')] : []),
  ];
  const { name, kind } = schedule.pipeline;
  const { data, error } = useFreshPipelines({ ...schedule, name });
  const pipeline = data?.items.find(each => each.kind === kind);
  const approval = pipeline && formatStartApproval(t, pipeline).join(' ');
  const items: Items = [
    [t('workload.meta.requester'), <EntityLink entityRef={requester} />],
    [
      t('schedule.one.authors'),
      hasOtherAuthors ? <RefText text={chosenBy.join(', ')} /> : undefined,
    ],
    [
      t('pipelines.approval'),
      approval ? <RefText text={approval} /> : undefined,
    ],
  ];
  return (
    <>
      <Section title={t('schedule.one.what')}>
        <Definitions items={items} />
        {/* The manifest is in the terms of agents, and an ordinary job has only values. */}
        {manifest && (data || error) && !pipeline?.connected && (
          <Box mt={2} maxHeight="50vh" overflow="auto">
            <YamlSnippet text={manifest} />
          </Box>
        )}
      </Section>
      {pipeline && <ScheduleValues schedule={schedule} pipeline={pipeline} />}
    </>
  );
}

function Values({ cron }: Pick<Props, 'cron'>) {
  const t = useText();
  const errorTitle = t('schedule.cron.one.failed');
  return (
    <Section title={t('schedule.cron.one.values')}>
      <Await query={cron} errorTitle={errorTitle} skeleton={64}>
        {({ parameters = [], parametersProblem }) => (
          <>
            {parameters.length > 0 ? (
              <ValueList values={parameters} initialCount={SHOWN_RUN_VALUES} />
            ) : (
              !parametersProblem && t('schedule.cron.one.noValues')
            )}
            {parametersProblem && (
              <Muted as="div">
                <RefText text={parametersProblem} />
              </Muted>
            )}
          </>
        )}
      </Await>
    </Section>
  );
}
