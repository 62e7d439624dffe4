import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import Skeleton from '@material-ui/lab/Skeleton';
import { useSearchParams } from 'react-router-dom';
import { Await } from '../shared/components/Await';
import { GapNotice } from '../shared/components/GapNotice';
import { Nothing } from '../shared/components/Nothing';
import { PageContent } from '../shared/components/PageContent';
import { PageTitle } from '../shared/components/PageTitle';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { formParams, likeOf } from './launchStart';
import { LaunchPanel } from './LaunchPanel';
import { useLaunchStart } from './useLaunchStart';
import { useMayLaunch } from '../shared/hooks/useMayLaunch';

const useStyles = makeStyles(theme => ({
  notice: { maxWidth: 860, marginBottom: theme.spacing(2) },
}));

/** Launches a workload. Loads the pipelines, the user and the earlier run in the URL first. */
export const LaunchPage = () => {
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const [params] = useSearchParams();
  const like = likeOf(params);
  const changed = likeOf(params, 'schedule');
  return (
    <PageContent>
      {changed ? (
        <Link to={links.schedule(changed)}>{t('schedule.change.back')}</Link>
      ) : (
        <Link to={links.workloads()}>{t('launch.back')}</Link>
      )}
      <PageTitle>
        {changed
          ? t('schedule.change.title', { name: changed.name })
          : t('launch.title')}
      </PageTitle>
      {!useMayLaunch() && (
        <Alert severity="warning" className={classes.notice}>
          <AlertTitle>{t('launch.refused.short')}</AlertTitle>
          {t('launch.refused.next')}
        </Alert>
      )}
      <Await
        query={useLaunchStart(like, changed, params.get('batch') ?? undefined)}
        failed={t('launch.pipeline.failed')}
        skeleton={
          <Skeleton variant="rect" height={360} className={classes.notice} />
        }
      >
        {({
          pipelines: { items, incomplete },
          user,
          earlier,
          schedule,
          batch,
        }) => (
          <>
            <GapNotice
              title={t('fields.gaps')}
              gaps={incomplete}
              className={classes.notice}
            />
            {like && earlier instanceof Error && (
              <Alert severity="warning" className={classes.notice}>
                {t('launch.likeFailed', {
                  name: like.name,
                  message: earlier.message,
                })}
              </Alert>
            )}
            {items.length > 0 ? (
              <LaunchPanel
                key={formParams(params).toString()}
                pipelines={items}
                user={user}
                earlier={earlier instanceof Error ? undefined : earlier}
                schedule={schedule}
                batch={batch}
              />
            ) : (
              <Nothing
                title={t('launch.pipeline.empty')}
                text={t('launch.pipeline.emptyText')}
              />
            )}
          </>
        )}
      </Await>
    </PageContent>
  );
};
