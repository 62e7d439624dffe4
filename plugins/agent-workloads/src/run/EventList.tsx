import { Link } from '@backstage/core-components';
import { KIND } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { makeStyles } from '@material-ui/core/styles';
import { DividedList } from '../shared/components/DividedList';
import { Muted } from '../shared/components/Muted';
import { useShowMore } from '../shared/hooks/useShowMore';
import type { KeyedEvent } from './events';
import { RelativeTime } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

/** This many events are shown at first. */
const PAGE_SIZE = 100;

const useStyles = makeStyles(theme => ({
  event: {
    display: 'grid',
    gridTemplateColumns: '130px 200px minmax(0, 1fr)',
    columnGap: theme.spacing(2),

    [theme.breakpoints.down('sm')]: {
      gridTemplateColumns: 'auto minmax(0, 1fr)',
      '& > :last-child': { gridColumn: '1 / -1' },
    },
  },
  original: {
    color: theme.palette.text.secondary,
    fontSize: '0.8125rem',
    '& summary': { width: 'fit-content', cursor: 'pointer' },
  },
}));

/** Events in plain words, with the original text to unfold. */
export const EventList = (props: {
  events: readonly KeyedEvent[];
  label: string;
  stepTitles: ReadonlyMap<string, string>;
  /** The page with the details of a step. */
  getStepLink(id: string): string;
}) => {
  const { events, label, getStepLink } = props;
  const t = useText();
  const classes = useStyles();
  const { shown, moreButton } = useShowMore(events, PAGE_SIZE);
  return (
    <>
      <DividedList aria-label={label}>
        {shown.map(event => (
          <li key={event.key} className={classes.event}>
            <Muted>
              <RelativeTime at={event.at} />
            </Muted>
            <span>
              <EventSubject
                about={event.about}
                stepTitles={props.stepTitles}
                getStepLink={getStepLink}
              />
            </span>
            <div>
              {event.message}{' '}
              {event.count > 1 && (
                <Muted>
                  {t('workload.events.times', { count: event.count })}
                </Muted>
              )}
              {event.original && (
                <details className={classes.original}>
                  <summary>{t('workload.events.original')}</summary>
                  {event.original}
                </details>
              )}
            </div>
          </li>
        ))}
      </DividedList>
      {moreButton}
    </>
  );
};

/** The step, or else the object in the cluster. */
function EventSubject(props: {
  about: KeyedEvent['about'];
  stepTitles: ReadonlyMap<string, string>;
  getStepLink(id: string): string;
}) {
  const t = useText();
  const { kind, name, step, nodeId } = props.about;
  if (!step) {
    return (
      <>
        {kind === KIND ? t('workload.events.workload') : kind} {name}
      </>
    );
  }
  return nodeId ? (
    <Link to={props.getStepLink(nodeId)}>
      {props.stepTitles.get(nodeId) ?? step}
    </Link>
  ) : (
    <>{step}</>
  );
}
