import { makeStyles } from '@material-ui/core/styles';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { FoldedSection } from '../shared/components/FoldedSection';
import { QuotingText } from '../shared/components/RefText';
import { StatusLabel } from '../shared/components/StatusLabel';
import { Moment } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

type Condition = WorkloadDetail['conditions'][number];

/** Conditions that report a problem when they are true. */
export const ALARMS = ['GateTampered', 'EvidenceChanged', 'ResultDiffers'];

const useStyles = makeStyles(theme => ({
  list: { listStyle: 'none', margin: 0, padding: 0 },
  item: {
    display: 'flex',
    flexWrap: 'wrap',
    gap: theme.spacing(0.5, 1.5),
    padding: theme.spacing(1, 0),
    borderTop: `1px solid ${theme.palette.divider}`,
  },
  quiet: { color: theme.palette.text.secondary },
  message: {
    flexBasis: '100%',
    overflowWrap: 'anywhere',
    whiteSpace: 'pre-wrap',
  },
}));

function toneOf({ type, status }: Condition): 'ok' | 'failed' | 'idle' {
  if (status === 'Unknown') {
    return 'idle';
  }
  return (status === 'True') === ALARMS.includes(type) ? 'failed' : 'ok';
}

/** The conditions of the workload. */
export const ConditionList = (props: { conditions: readonly Condition[] }) => {
  const t = useText();
  const classes = useStyles();
  const { conditions } = props;
  if (conditions.length === 0) {
    return null;
  }
  return (
    <FoldedSection title={t('workload.conditions')}>
      <ul className={classes.list}>
        {conditions.map(condition => (
          <li key={condition.type} className={classes.item}>
            <StatusLabel tone={toneOf(condition)} plain>
              {condition.reason}
            </StatusLabel>
            <span className={classes.quiet}>
              {condition.type}={condition.status} ·{' '}
              <Moment at={condition.lastTransitionTime} />
            </span>
            <span className={classes.message}>
              <QuotingText text={condition.message ?? ''} />
            </span>
          </li>
        ))}
      </ul>
    </FoldedSection>
  );
};
