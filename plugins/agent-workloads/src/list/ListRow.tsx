import type { ReactNode, Ref } from 'react';
import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import Skeleton from '@material-ui/lab/Skeleton';
import { Clipped } from '../shared/components/Clipped';

export const useListStyles = makeStyles(theme => ({
  list: { listStyle: 'none', margin: 0, padding: 0, outline: 'none' },
  inset: { padding: theme.spacing(0, 2) },
  row: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'flex-start',
    gap: theme.spacing(0.5, 1.5),
    padding: theme.spacing(1.25, 0),
    '& + &': { borderTop: `1px solid ${theme.palette.divider}` },
  },
  text: { flex: '1 1 240px', minWidth: 0, overflowWrap: 'anywhere' },
  // Touch targets need 24 pixels, and the line below can have a link too.
  title: { display: 'block', lineHeight: '24px', fontWeight: 600 },
  quiet: { color: theme.palette.text.secondary },
}));

/** An item of a list: a linked title with details below it. */
export const ListRow = (props: {
  title: string;
  to: string;
  start?: ReactNode;
  end: ReactNode;
  rowRef?: Ref<HTMLLIElement>;
  children: ReactNode;
}) => {
  const classes = useListStyles();
  return (
    <li ref={props.rowRef} className={classes.row}>
      {props.start}
      <div className={classes.text}>
        <Clipped text={props.title} lines={2}>
          <Link to={props.to} className={classes.title}>
            {props.title}
          </Link>
        </Clipped>
        {props.children}
      </div>
      {props.end}
    </li>
  );
};

/** The placeholder for a list or a table while it loads. */
export const ListSkeleton = () => (
  <div className={useListStyles().inset}>
    {[0, 1, 2, 3, 4, 5].map(row => (
      <Skeleton key={row} height={64} />
    ))}
  </div>
);
