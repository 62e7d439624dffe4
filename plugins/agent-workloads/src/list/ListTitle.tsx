import { Link } from '@backstage/core-components';
import { makeStyles, type Theme } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import useMediaQuery from '@material-ui/core/useMediaQuery';
import { useHasBatches } from '../shared/hooks/useBatches';
import { useLinks } from '../shared/hooks/useLinks';
import { LaunchLink } from '../shared/components/LaunchLink';
import { TabTitle } from '../shared/components/TabTitle';
import { useText } from '../shared/hooks/useText';
import { WaitingCount } from './WaitingCount';
import { StopBanner } from '../stop/StopBanner';
import { StopButton } from '../stop/StopButton';

const useStyles = makeStyles(theme => ({
  row: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(2),
    marginBottom: theme.spacing(2),
    [theme.breakpoints.down('xs')]: {
      gap: theme.spacing(1),
      marginBottom: theme.spacing(1),
      // All titles fit on one line.
      '& h1, & nav a': { fontSize: '0.9375rem' },
    },
  },
  pages: {
    display: 'flex',
    flexWrap: 'wrap',
    flex: '1 1 auto',
    gap: theme.spacing(0, 3),
    [theme.breakpoints.down('xs')]: { gap: theme.spacing(0, 1.5) },
  },
  page: { margin: 0 },
  other: { color: theme.palette.text.secondary },
}));

/** The heading of a list, with links to the other lists. */
export const ListTitle = (props: {
  page: 'workloads' | 'approvals' | 'schedules' | 'batches' | 'insights';
  /** How many gates wait for the user. */
  waiting?: number;
}) => {
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const phone = useMediaQuery<Theme>(theme => theme.breakpoints.down('xs'));
  const hasBatches = useHasBatches() || props.page === 'batches';
  const pages = [
    ['workloads', t('list.title')],
    ['approvals', t('approvals.title')],
    ['schedules', t('schedule.title')],
    ...(hasBatches ? [['batches', t('batch.title')] as const] : []),
    ['insights', t('insights.title')],
  ] as const;
  return (
    <>
      <div className={classes.row}>
        <nav className={classes.pages} aria-label={t('schedule.pages')}>
          {pages.map(([page, title]) =>
            page === props.page ? (
              <Typography
                key={page}
                variant="h4"
                component="h1"
                className={classes.page}
              >
                <TabTitle>{title}</TabTitle>
                {title}
              </Typography>
            ) : (
              <Link
                key={page}
                variant="h4"
                to={links[page]()}
                className={classes.other}
              >
                {title}{' '}
                {page === 'approvals' && <WaitingCount count={props.waiting} />}
              </Link>
            ),
          )}
        </nav>
        <StopButton />
        {!(phone && props.page === 'approvals') && (
          <LaunchLink to={links.launch()} />
        )}
      </div>
      <StopBanner />
    </>
  );
};
