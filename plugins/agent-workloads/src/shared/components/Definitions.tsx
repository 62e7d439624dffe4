import type { ReactNode } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { Muted } from './Muted';

const useStyles = makeStyles(theme => ({
  list: {
    display: 'flex',
    flexWrap: 'wrap',
    gap: theme.spacing(1.5, 4),
    margin: 0,
  },
  value: { margin: 0, minHeight: 22, overflowWrap: 'anywhere' },
}));

/** A list of names with their values. Leaves out those without a value. */
export const Definitions = (props: {
  items: ReadonlyArray<readonly [name: string, value: ReactNode]>;
}) => {
  const classes = useStyles();
  return (
    <dl className={classes.list}>
      {props.items.map(
        ([name, value]) =>
          value !== undefined && (
            <div key={name}>
              <Muted as="dt" small>
                {name}
              </Muted>
              <dd className={classes.value}>{value}</dd>
            </div>
          ),
      )}
    </dl>
  );
};
