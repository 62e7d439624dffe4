import { makeStyles } from '@material-ui/core/styles';
import {
  fillScheduledTime,
  type ScheduledRun,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { useShowMore } from '../../shared/hooks/useShowMore';
import { useText } from '../../shared/hooks/useText';
import type { GateValue } from './arrangeValues';
import { FoldedText } from './FoldedText';
import { InlineValue } from './InlineValue';
import type { GateContext } from './plainGate';

const INITIAL_COUNT = 10;
/** A workload can set this many parameters, and any of them may decide what it does. */
export const SHOWN_RUN_VALUES = 64;
const PAGE_SIZE = 250;

const useStyles = makeStyles(theme => ({
  list: {
    margin: 0,
    '& > div': {
      display: 'grid',
      gridTemplateColumns: 'minmax(0, 1fr) minmax(0, 3fr)',
      columnGap: theme.spacing(2),
      padding: theme.spacing(0.5, 0),
      borderTop: `1px solid ${theme.palette.divider}`,
      [theme.breakpoints.down('xs')]: { display: 'block' },
    },
    '& dd': { margin: 0 },
  },
  // The bar is in the margin, so that all names stay aligned.
  changed: {
    '$list > &': {
      marginLeft: -theme.spacing(1),
      paddingLeft: theme.spacing(1) - 3,
      borderLeft: `3px solid ${theme.palette.primary.main}`,
    },
  },
}));

/** Argo parameters, under the names that the template gives them. */
export const ValueList = ({
  values,
  initialCount = INITIAL_COUNT,
  isUnfolded,
  inner = [],
  run = {},
}: {
  values: readonly GateValue[];
  initialCount?: number;
  /** Shows every value in full. */
  isUnfolded?: boolean;
  /** The groups that are closer to the gate. Their steps may get another value under the same name. */
  inner?: GateContext['groups'];
  /** Its scheduled time replaces Argo's expression, which only a run's own values can have. */
  run?: ScheduledRun;
}) => {
  const t = useText();
  const classes = useStyles();
  const { shown, moreButton } = useShowMore(
    values,
    PAGE_SIZE,
    isUnfolded ? Infinity : initialCount,
  );
  const showDifference = (name: string, value: string | undefined) => {
    const group =
      value !== undefined &&
      inner.find(({ parameters }) =>
        parameters.some(own => own.name === name && own.value !== value),
      );
    return (
      group && (
        <Muted as="div">
          {t('gate.context.differs', { step: group.step, name })}
        </Muted>
      )
    );
  };
  return (
    <>
      <dl className={classes.list}>
        {shown.map(({ name, value, source, step, default: preset }, index) => (
          <div
            key={index}
            className={preset === undefined ? undefined : classes.changed}
          >
            <Muted as="dt">
              {step ? t('gate.context.inStep', { name, step }) : name}
            </Muted>
            <dd>
              {value !== undefined && (
                <FoldedText
                  text={fillScheduledTime(value, run)}
                  isValue
                  isUnfolded={isUnfolded}
                />
              )}
              {value === undefined && !source && (
                <Muted as="i">{t('gate.proposal.noValue')}</Muted>
              )}
              {source && (
                <div>
                  {t(
                    value === undefined
                      ? 'gate.context.source'
                      : 'gate.context.startedWith',
                    { source },
                  )}
                </div>
              )}
              {preset !== undefined && (
                <Muted as="div" small>
                  {preset
                    ? t('gate.context.default', {
                        value: <InlineValue value={preset} />,
                      })
                    : t('gate.context.emptyDefault')}
                </Muted>
              )}
              {showDifference(name, value)}
            </dd>
          </div>
        ))}
      </dl>
      {moreButton}
    </>
  );
};
