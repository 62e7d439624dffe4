import {
  ApiError,
  type CronWorkflowView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import Box from '@material-ui/core/Box';
import Grid from '@material-ui/core/Grid';
import type { ReactNode } from 'react';
import { SHOWN_RUN_VALUES, ValueList } from '../gate/context/ValueList';
import { Await } from '../shared/components/Await';
import { Definitions } from '../shared/components/Definitions';
import { EntityLink } from '../shared/components/EntityLink';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { PageHeader } from '../shared/components/PageHeader';
import { PipelineLink } from '../shared/components/PipelineLink';
import { Section } from '../shared/components/Section';
import { RelativeTime } from '../shared/components/Times';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { useWorkloadRef } from '../shared/hooks/useWorkloadRef';
import { CronStateLabel } from './CronStateLabel';
import { formatSchedule } from './formatSchedule';
import { NextTimes } from './NextTimes';
import { ScheduleRuns } from './ScheduleRuns';
import { useCronWorkflow } from './useSchedules';

type Props = { cron: CronWorkflowView };

const NOTE = { margin: '8px 0 0' };

/** The page of one CronWorkflow. Runs link to it, so it lists them even if the CronWorkflow is gone or can't be read. */
export const CronWorkflowPage = () => {
  const t = useText();
  const links = useLinks();
  const { cluster, namespace, name } = useWorkloadRef();
  const query = useCronWorkflow({ cluster, namespace, name });
  const isGone = query.error instanceof ApiError && query.error.status === 404;
  const cron = isGone ? undefined : query.data;
  return (
    <>
      <PageHeader
        title={name}
        back={{ to: links.schedules(), label: t('schedule.one.back') }}
      >
        {cron && (
          <Box mt={1}>
            <CronStateLabel cron={cron} />{' '}
            <Muted>{t('schedule.cron.one.kind')}</Muted>
          </Box>
        )}
      </PageHeader>
      {isGone ? (
        <Notice
          severity="info"
          title={t('schedule.cron.one.gone')}
          gutterBottom
        >
          {t('schedule.cron.one.goneText')}
        </Notice>
      ) : (
        <Await
          query={query}
          errorTitle={t('schedule.cron.one.failed')}
          skeleton={96}
        >
          {found => <Notices cron={found} />}
        </Await>
      )}
      <Grid container spacing={2}>
        <Grid item xs={12} md={cron ? 6 : 12}>
          {cron && <NextRuns cron={cron} />}
          <ScheduleRuns
            scope={{ cluster, namespace, cronWorkflow: name }}
            emptyText={t('schedule.cron.one.runsNone')}
            aside={
              <Link
                to={links.cronWorkflowRuns({ cluster, namespace, name }, name)}
              >
                {t('schedule.cron.one.inList')}
              </Link>
            }
          />
        </Grid>
        {cron && (
          <Grid item xs={12} md={6}>
            <Settings cron={cron} />
            <Values cron={cron} />
          </Grid>
        )}
      </Grid>
    </>
  );
};

function Notices({ cron: { problem, isExcluded } }: Props) {
  const t = useText();
  return (
    <>
      {problem && (
        <Notice
          severity="error"
          title={t('schedule.cron.one.problem')}
          gutterBottom
        >
          {problem}
        </Notice>
      )}
      {isExcluded && (
        <Notice severity="info" gutterBottom>
          {t('schedule.cron.one.excluded')}
        </Notice>
      )}
    </>
  );
}

function NextRuns({ cron }: Props) {
  const t = useText();
  const { state, nextRuns, timeZone, isConditional } = cron;
  const title = t('schedule.one.next');
  if (state !== 'Active')
    return <Section title={title}>{t(`schedule.cron.one.${state}`)}</Section>;
  if (!nextRuns)
    return (
      <Section title={title}>{t('schedule.cron.one.nextUnknown')}</Section>
    );
  if (nextRuns.length === 0)
    return <Section title={title}>{t('schedule.one.nextNone')}</Section>;
  return (
    <Section title={title}>
      <NextTimes times={nextRuns} timeZone={timeZone} />
      {!timeZone && (
        <Muted as="p" style={NOTE}>
          {t('schedule.cron.one.assumesUtc')}
        </Muted>
      )}
      {isConditional && (
        <Muted as="p" style={NOTE}>
          {t('schedule.cron.one.conditional')}
        </Muted>
      )}
    </Section>
  );
}

function Settings({ cron }: Props) {
  const t = useText();
  const timeFormat = useTimeFormat();
  const when = cron.schedules.map((schedule, index) => {
    const words = formatSchedule(t, timeFormat, schedule);
    return (
      <div key={index}>
        {words !== schedule && `${words}: `}
        <code>{schedule}</code>
      </div>
    );
  });
  const items: Array<[string, ReactNode]> = [
    [t('schedule.column.when'), when],
    [
      t('schedule.one.timeZone'),
      cron.timeZone ?? t('schedule.cron.defaultZone'),
    ],
    [
      t('schedule.whenRunning.title'),
      t(`schedule.whenRunning.${cron.concurrencyPolicy}`),
    ],
    [t('workload.meta.pipeline'), <PipelineLink workload={cron} />],
    [t('workload.meta.owner'), <EntityLink entityRef={cron.owner} />],
    [t('schedule.cron.one.namespace'), `${cron.cluster} / ${cron.namespace}`],
    [t('schedule.one.created'), <RelativeTime at={cron.createdAt} />],
  ];
  return (
    <Section title={t('schedule.cron.one.settings')}>
      <Definitions items={items} />
    </Section>
  );
}

function Values({ cron: { parameters = [], parametersProblem } }: Props) {
  const t = useText();
  return (
    <Section title={t('schedule.cron.one.values')}>
      {parameters.length > 0 ? (
        <ValueList values={parameters} initialCount={SHOWN_RUN_VALUES} />
      ) : (
        !parametersProblem && t('schedule.cron.one.noValues')
      )}
      {parametersProblem && <Muted as="div">{parametersProblem}</Muted>}
    </Section>
  );
}
