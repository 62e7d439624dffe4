import type { PipelineRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useState } from 'react';
import { useParams } from 'react-router-dom';
import { canLaunch } from '../shared/canLaunch';
import { PolicyTab } from '../policies/PolicyTab';
import { JobNotice } from '../schedules/JobNotice';
import { JobList } from '../schedules/JobList';
import { useJob, usePagedRuns } from '../schedules/useSchedules';
import { StopBanner } from '../stop/StopBanner';
import { PipelineActions } from './PipelineActions';
import { PipelineRuns } from './PipelineRuns';
import { PipelineSummary } from './PipelineSummary';
import { useShowsSchedules } from './useShowsSchedules';
import { Await } from '../shared/components/Await';
import { ButtonLink } from '../shared/components/ButtonLink';
import { GapNotice } from '../shared/components/GapNotice';
import { LinkTabs } from '../shared/components/LinkTabs';
import { Notice } from '../shared/components/Notice';
import { PageHeader } from '../shared/components/PageHeader';
import { filterGaps } from '../shared/format/gaps';
import { toPipelineKey, useLinks } from '../shared/hooks/useLinks';
import {
  toPipelineQuery,
  usePipeline,
  usePipelines,
} from '../shared/hooks/usePipelines';
import { useText } from '../shared/hooks/useText';

const TABS = ['runs', 'schedules', 'policy'] as const;
type Tab = (typeof TABS)[number];

const TITLES = {
  runs: 'pipelines.runs.title',
  schedules: 'schedule.ofPipeline',
  policy: 'policy.title',
} as const;

/** One pipeline with its runs, schedules and policy. A removed one still has its runs. */
export const PipelinePage = () => {
  const t = useText();
  const links = useLinks();
  const { cluster = '', namespace = '', name = '', tab } = useParams();
  const ref = { cluster, namespace, name };
  const query = usePipeline(ref, { poll: true });
  const key = links.pipeline(ref);
  const [removedKey, setRemovedKey] = useState<string>();
  const isRemoved = removedKey === key;
  // The backend's cache can list a removed pipeline for another moment.
  const pipeline = isRemoved ? null : query.data;
  const isConnected = Boolean(pipeline?.connected);
  const job = useJob(
    { ...ref, kind: 'Template' },
    { enabled: isConnected },
  ).data;
  const value = TABS.find(each => each === tab) ?? 'runs';
  const showsSchedules = useShowsSchedules(ref);
  const isUsable: Record<Tab, boolean> = {
    runs: true,
    schedules: showsSchedules,
    policy: pipeline !== null && !pipeline?.connected && !pipeline?.gateless,
  };
  const tabs = TABS.filter(each => each === value || isUsable[each]);
  return (
    <>
      <PageHeader
        title={pipeline?.title ?? name}
        back={{ to: links.pipelines(), label: t('pipelines.back') }}
        actions={
          pipeline && (
            <PipelineActions
              pipeline={pipeline}
              onRemoved={() => setRemovedKey(key)}
            />
          )
        }
      >
        {isRemoved ? (
          <Notice severity="success" style={{ marginTop: 8 }}>
            {t('pipelines.removed')}
          </Notice>
        ) : (
          <Await
            query={query}
            errorTitle={t('launch.pipeline.failed')}
            skeleton={80}
          >
            {found =>
              found ? (
                <PipelineSummary pipeline={found} />
              ) : (
                <MissingNotice {...ref} />
              )
            }
          </Await>
        )}
      </PageHeader>
      <LinkTabs
        label={t('launch.pipeline.title')}
        tabs={tabs}
        value={value}
        getLabel={each => t(TITLES[each])}
        getLink={each => links.pipeline(ref, each)}
        notices={
          <>
            <StopBanner target={{ ...ref, pipeline: ref }} />
            {job && <JobNotice job={job} />}
          </>
        }
      >
        <TabContent key={key} {...ref} tab={value} />
      </LinkTabs>
    </>
  );
};

function MissingNotice(ref: PipelineRef) {
  const t = useText();
  const gaps = filterGaps(
    usePipelines(toPipelineQuery(ref)).data?.incomplete ?? [],
    ref,
  );
  const { cluster, namespace, name } = ref;
  // Only its runs may tell that an unlisted template exists.
  const runs = usePagedRuns({ cluster, namespace, pipeline: name });
  const isUnlisted = runs.data?.items.some(run => run.connection);
  if (gaps.length === 0 && !runs.data && !runs.error) return null;
  return gaps.length > 0 ? (
    <GapNotice title={t('launch.pipeline.failed')} gaps={gaps} />
  ) : (
    <Notice severity="info" style={{ marginTop: 8 }}>
      {isUnlisted
        ? t('pipelines.unlisted', { namespace })
        : t('pipelines.gone')}
    </Notice>
  );
}

function TabContent({ tab, ...ref }: PipelineRef & { tab: Tab }) {
  const { cluster, namespace, name } = ref;
  const t = useText();
  const links = useLinks();
  const pipeline = usePipeline(ref).data;
  if (tab === 'runs') return <PipelineRuns pipeline={ref} />;
  if (tab === 'schedules')
    return (
      <JobList
        scope={{ cluster, namespace, pipeline: name }}
        emptyAction={
          pipeline &&
          canLaunch(pipeline) && (
            <ButtonLink
              to={links.launch({
                pipeline: toPipelineKey(pipeline),
                repeat: 'true',
              })}
              variant="outlined"
              color="primary"
            >
              {t('pipelines.actions.addSchedule')}
            </ButtonLink>
          )
        }
      />
    );
  if (pipeline?.connected)
    return <Notice severity="info">{t('pipelines.connectedText')}</Notice>;
  return <PolicyTab pipeline={ref} />;
}
