import { makeStyles } from '@material-ui/core/styles';
import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import { hasPassed } from './newerRuns';
import { NewerRunsLine } from './NewerRunsLine';
import type { GateContext } from './plainGate';

const useStyles = makeStyles(theme => ({
  message: { flex: 1, minWidth: 0, padding: theme.spacing(0.75, 0) },
  icon: { [theme.breakpoints.down('xs')]: { display: 'none' } },
}));

/** The newer runs whose work a run could undo, and why the backend may not know all of them. */
export const NewerRunsNotices = (props: {
  workload: WorkloadRef;
  found?: Pick<
    GateContext,
    'newerRuns' | 'newerRunsIncomplete' | 'newerRunsGap'
  >;
  /** A dialog spaces its content itself, and has room for all values. */
  isInDialog?: boolean;
}) => {
  const { workload, found = {}, isInDialog } = props;
  const { newerRuns = [], newerRunsIncomplete, newerRunsGap = 'Limit' } = found;
  const t = useText();
  const classes = useStyles();
  return (
    <>
      {newerRuns.length > 0 && (
        <Notice
          severity={newerRuns.some(hasPassed) ? 'warning' : 'info'}
          classes={classes}
          gutterBottom={!isInDialog}
          title={isInDialog ? t('gate.newer.mayUndo') : undefined}
        >
          <NewerRunsLine
            workload={workload}
            runs={newerRuns}
            isAlwaysOpen={isInDialog}
          />
        </Notice>
      )}
      {newerRunsIncomplete && (
        <Notice
          severity={newerRunsGap === 'OutsideRuns' ? 'info' : 'warning'}
          classes={classes}
          gutterBottom={!isInDialog}
        >
          {newerRunsGap === 'Limit'
            ? t('gate.newer.incomplete')
            : t(`gate.newer.gap.${newerRunsGap}`)}
        </Notice>
      )}
    </>
  );
};
