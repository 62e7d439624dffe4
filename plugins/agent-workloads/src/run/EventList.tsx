import { useState } from 'react';
import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import type { KeyedEvent } from './events';
import { Moment } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

/** This many events are shown at first. */
const PAGE = 100;

const useStyles = makeStyles(theme => ({
  list: { listStyle: 'none', margin: 0, padding: 0 },
  event: {
    display: 'grid',
    gridTemplateColumns: '130px 200px minmax(0, 1fr)',
    columnGap: theme.spacing(2),
    padding: theme.spacing(1, 0),
    borderTop: `1px solid ${theme.palette.divider}`,
    overflowWrap: 'anywhere',
    [theme.breakpoints.down('sm')]: {
      gridTemplateColumns: 'auto minmax(0, 1fr)',
      '& > :last-child': { gridColumn: '1 / -1' },
    },
  },
  quiet: { color: theme.palette.text.secondary },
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
  /** The page with the details of a step. */
  linkOf(id: string): string;
}) => {
  const { events, label, linkOf } = props;
  const t = useText();
  const classes = useStyles();
  const [limit, setLimit] = useState(PAGE);
  return (
    <>
      <ul className={classes.list} aria-label={label}>
        {events.slice(0, limit).map(event => (
          <li key={event.key} className={classes.event}>
            <span className={classes.quiet}>
              <Moment at={event.at} />
            </span>
            <span>
              <About about={event.about} linkOf={linkOf} />
            </span>
            <div>
              {event.message}{' '}
              {event.count > 1 && (
                <span className={classes.quiet}>
                  {t('workload.events.times', { count: event.count })}
                </span>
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
      </ul>
      {events.length > limit && (
        <Button onClick={() => setLimit(limit + PAGE)}>
          {t('workload.graph.more', { number: String(events.length - limit) })}
        </Button>
      )}
    </>
  );
};

/** The step, or else the object in the cluster. */
function About(props: {
  about: KeyedEvent['about'];
  linkOf(id: string): string;
}) {
  const { kind, name, step, nodeId } = props.about;
  if (!step) {
    return (
      <>
        {kind} {name}
      </>
    );
  }
  return nodeId ? <Link to={props.linkOf(nodeId)}>{step}</Link> : <>{step}</>;
}
