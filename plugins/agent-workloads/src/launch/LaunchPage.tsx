import Skeleton from '@material-ui/lab/Skeleton';
import { useSearchParams } from 'react-router-dom';
import { Await } from '../shared/components/Await';
import { GapNotice } from '../shared/components/GapNotice';
import { EmptyState } from '../shared/components/EmptyState';
import { Notice } from '../shared/components/Notice';
import { PageHeader } from '../shared/components/PageHeader';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { formParams, parseSourceRef } from './launchStart';
import { LaunchPanel } from './LaunchPanel';
import { useLaunchStart } from './useLaunchStart';
import { useMayLaunch } from '../shared/hooks/useMayLaunch';

/** Launches a workload. Loads the pipelines, the user and the earlier run in the URL first. */
export const LaunchPage = () => {
  const t = useText();
  const links = useLinks();
  const [params] = useSearchParams();
  const source = parseSourceRef(params);
  const changed = parseSourceRef(params, 'schedule');
  return (
    <div style={{ maxWidth: 860 }}>
      <PageHeader
        title={
          changed
            ? t('schedule.change.title', { name: changed.name })
            : t('launch.title')
        }
        back={
          changed
            ? { to: links.schedule(changed), label: t('schedule.change.back') }
            : { to: links.workloads(), label: t('launch.back') }
        }
      />
      {!useMayLaunch() && (
        <Notice
          severity="warning"
          gutterBottom
          title={t('launch.refused.short')}
        >
          {t('launch.refused.next')}
        </Notice>
      )}
      <Await
        query={useLaunchStart(
          source,
          changed,
          params.get('batch') ?? undefined,
        )}
        failed={t('launch.pipeline.failed')}
        skeleton={<Skeleton variant="rect" height={360} />}
      >
        {({
          pipelines: { items, incomplete },
          user,
          earlier,
          schedule,
          batch,
        }) => (
          <>
            <GapNotice title={t('fields.gaps')} gaps={incomplete} />
            {source && earlier instanceof Error && (
              <Notice severity="warning" gutterBottom>
                {t('launch.likeFailed', {
                  name: source.name,
                  message: earlier.message,
                })}
              </Notice>
            )}
            {items.some(each => !each.forPrograms || params.has('pipeline')) ? (
              <LaunchPanel
                key={formParams(params).toString()}
                pipelines={items}
                user={user}
                earlier={earlier instanceof Error ? undefined : earlier}
                schedule={schedule}
                batch={batch}
              />
            ) : (
              <EmptyState
                title={t('launch.pipeline.empty')}
                text={t('launch.pipeline.emptyText')}
              />
            )}
          </>
        )}
      </Await>
    </div>
  );
};
