import Skeleton from '@material-ui/lab/Skeleton';
import { useSearchParams } from 'react-router-dom';
import { ClusterWriteNotice } from '../list/ClusterNotice';
import { Await } from '../shared/components/Await';
import { GapNotice } from '../shared/components/GapNotice';
import { EmptyState } from '../shared/components/EmptyState';
import { Notice } from '../shared/components/Notice';
import { PageHeader } from '../shared/components/PageHeader';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { getFormParams, parseSourceRef } from './initialForm';
import { LaunchPanel } from './LaunchPanel';
import { useLaunchData } from './useLaunchData';
import { ButtonLink } from '../shared/components/ButtonLink';
import { RefText } from '../shared/components/RefText';

/** Launches a workload. Loads the pipelines, the user and the earlier run in the URL first. */
export const LaunchPage = () => {
  const t = useText();
  const links = useLinks();
  const [params] = useSearchParams();
  const source = parseSourceRef(params);
  const scheduleRef = parseSourceRef(params, 'schedule');
  return (
    <div style={{ maxWidth: 860 }}>
      <PageHeader
        title={scheduleRef ? t('schedule.change.title') : t('launch.title')}
        back={
          scheduleRef
            ? {
                to: links.schedule(scheduleRef),
                label: t('schedule.change.back'),
              }
            : { to: links.workloads(), label: t('launch.back') }
        }
      />
      <ClusterWriteNotice />
      <Await
        query={useLaunchData(
          source,
          scheduleRef,
          params.get('batch') ?? undefined,
        )}
        errorTitle={t('launch.pipeline.failed')}
        skeleton={<Skeleton variant="rect" height={360} />}
      >
        {({
          pipelines: { items, incomplete, more },
          user,
          earlier,
          schedule,
          batch,
        }) => (
          <>
            <GapNotice title={t('fields.gaps')} gaps={incomplete} />
            {source && earlier instanceof Error && (
              <Notice severity="warning" gutterBottom>
                <RefText
                  text={t('launch.likeFailed', {
                    name: source.name,
                    message: earlier.message,
                  })}
                />
              </Notice>
            )}
            {items.some(
              each =>
                (!each.forPrograms && each.isLauncher !== false) ||
                params.has('pipeline'),
            ) ? (
              <LaunchPanel
                key={getFormParams(params).toString()}
                pipelines={items}
                more={more}
                user={user}
                source={{
                  earlier: earlier instanceof Error ? undefined : earlier,
                  schedule,
                  batch,
                }}
              />
            ) : (
              <NoPipelines
                isRefused={items.some(each => each.isLauncher === false)}
              />
            )}
          </>
        )}
      </Await>
    </div>
  );
};

function NoPipelines({ isRefused }: { isRefused: boolean }) {
  const t = useText();
  const links = useLinks();
  return isRefused ? (
    <EmptyState
      title={t('launch.refused.short')}
      text={t('launch.refused.next')}
      action={
        <ButtonLink to={links.pipelines()} variant="contained" color="primary">
          {t('pipelines.title')}
        </ButtonLink>
      }
    />
  ) : (
    <EmptyState
      title={t('launch.pipeline.empty')}
      text={t('launch.pipeline.emptyText')}
    />
  );
}
