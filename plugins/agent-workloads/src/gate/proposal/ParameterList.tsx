import { makeStyles } from '@material-ui/core/styles';
import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import {
  isChanged,
  type ParameterPair,
  type Parameters,
  looksAlike,
  createParameterLabeler,
  stringifyValue,
} from './parameters';
import { ParameterValue } from './ParameterValue';
import { useText } from '../../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  // Short values share a line, so that people see many actions at once.
  list: {
    display: 'flex',
    flexWrap: 'wrap',
    gap: theme.spacing(0, 2),
    margin: 0,
    fontSize: '0.875rem',
  },
  pair: {
    display: 'flex',
    columnGap: theme.spacing(0.75),
    minWidth: 0,
    // On a phone, a long value such as a digest needs the whole width.
    [theme.breakpoints.down('xs')]: { flexWrap: 'wrap' },
  },
  multiline: { flexBasis: '100%' },
  name: { flexShrink: 0, maxWidth: 240 },
  value: {
    margin: 0,
    minWidth: 0,
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
  after: { fontWeight: 700, textDecoration: 'none' },
}));

/** Parameters of an action. A changed one has both values. */
export const ParameterList = (props: {
  /** The id of the action, if its title does not tell it from others. */
  id?: string;
  pairs: readonly ParameterPair[];
  /** It can have titles for the parameters. */
  schema?: ProposedAction['schema'];
  /** The parameters in the attempt before. */
  earlier?: Parameters;
}) => {
  const { id, pairs, schema, earlier } = props;
  const t = useText();
  const classes = useStyles();
  const getLabel = createParameterLabeler(
    pairs.map(({ name }) => name),
    schema,
  );
  if (id === undefined && pairs.length === 0) return null;
  return (
    <dl className={classes.list}>
      {id !== undefined && (
        <div className={classes.pair}>
          <Muted as="dt" className={classes.name}>
            {t('gate.proposal.id')}
          </Muted>
          <dd className={classes.value}>{id}</dd>
        </div>
      )}
      {pairs.map(pair => {
        const { name, before, after } = pair;
        const earlierValue = earlier ? earlier[name] : before;
        const differsFromEarlier = isChanged({
          name,
          before: earlierValue,
          after: before,
        });
        const isMultiline = typeof after === 'string' && after.includes('\n');
        return (
          <div
            key={name}
            className={`${classes.pair} ${
              isMultiline ? classes.multiline : ''
            }`}
          >
            <Muted as="dt" className={classes.name} title={name}>
              {getLabel(name)}
            </Muted>
            <dd className={classes.value}>
              {isChanged(pair) ? (
                <>
                  <Muted as="del">
                    <Value value={before} beside={after} />
                  </Muted>{' '}
                  →{' '}
                  <ins className={classes.after}>
                    <Value value={after} beside={before} />
                  </ins>
                </>
              ) : (
                <Value value={after} beside={earlierValue} />
              )}
              {differsFromEarlier && (
                <Muted>
                  {' '}
                  {t('gate.proposal.earlier', {
                    value: <Value value={earlierValue} beside={before} />,
                  })}
                </Muted>
              )}
            </dd>
          </div>
        );
      })}
    </dl>
  );
};

/** JSON if people would otherwise see no difference to the value beside it. */
function Value({ value, beside }: { value: unknown; beside: unknown }) {
  return looksAlike(value, beside) ? (
    <>{JSON.stringify(value) ?? stringifyValue(value)}</>
  ) : (
    <ParameterValue value={value} />
  );
}
