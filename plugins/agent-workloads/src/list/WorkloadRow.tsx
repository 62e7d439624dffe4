import { memo } from 'react';
import { Link } from '@backstage/core-components';
import TableCell from '@material-ui/core/TableCell';
import TableRow from '@material-ui/core/TableRow';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Links } from '../shared/hooks/useLinks';
import { ChoiceCell } from './ChoiceCell';
import { Clipped } from '../shared/components/Clipped';
import { EntityLink } from '../shared/components/EntityLink';
import { useRowStyles } from './ListFrame';
import { ProgressBar } from '../shared/components/ProgressBar';
import { RunProblem, RunState } from './RunState';
import { TargetName } from './TargetName';
import { Elapsed, Moment } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

/** One row of the table. Memoized, so that only changed rows render again. */
export const WorkloadRow = memo(
  (props: {
    workload: WorkloadSummary;
    links: Links;
    /** Undefined if rows can't be selected. */
    chosen?: boolean;
    onChoose(uid: string, chosen: boolean): void;
  }) => {
    const { workload, links, chosen, onChoose } = props;
    const t = useText();
    const classes = useRowStyles();
    const { name, objective, pipeline, attempt } = workload;
    const { progress, startedAt, finishedAt } = workload;
    const tries =
      attempt > 1
        ? `${t('list.attempt', { attempt: String(attempt) })} · `
        : '';
    return (
      <TableRow hover className={classes.row} selected={chosen}>
        {chosen !== undefined && (
          <ChoiceCell
            label={t('control.choose', { name: `${objective} (${name})` })}
            checked={chosen}
            onChange={is => onChoose(workload.uid, is)}
          />
        )}
        <TableCell>
          <Clipped text={objective} lines={2}>
            <Link to={links.workload(workload)} className={classes.name}>
              {objective}
            </Link>
          </Clipped>
          <span className={classes.quiet}>
            <Clipped text={`${tries}${name}`}>
              <TargetName of={workload} />
              {`${tries}${name}`}
            </Clipped>
          </span>
        </TableCell>
        <TableCell title={workload.blocked ? undefined : workload.message}>
          <RunState run={workload} links={links} />
          <RunProblem run={workload} />
          {progress && workload.state === 'Running' && !workload.blocked && (
            <ProgressBar progress={progress} of={workload} />
          )}
        </TableCell>
        <TableCell>
          <Clipped text={pipeline.title ?? pipeline.name} />
        </TableCell>
        <TableCell className={classes.line}>
          <EntityLink entityRef={workload.owner} />
        </TableCell>
        <TableCell>
          <div className={classes.line}>
            <Moment at={workload.createdAt} before={finishedAt} short />
          </div>
          {startedAt && finishedAt && (
            <div className={`${classes.quiet} ${classes.line}`}>
              {t('list.took', {
                duration: <Elapsed from={startedAt} to={finishedAt} />,
              })}
            </div>
          )}
        </TableCell>
      </TableRow>
    );
  },
);
