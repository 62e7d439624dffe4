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
import { RunState } from './RunState';
import { secondLine } from './secondLine';
import { StatusLabel } from '../shared/components/StatusLabel';
import { Elapsed, Moment } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

const STATE = { overflow: 'hidden', minHeight: 26 };

/** Why the run can't go on, or else its state and progress. */
function State({
  workload,
  links,
}: {
  workload: WorkloadSummary;
  links: Links;
}) {
  const { blocked, progress } = workload;
  if (blocked && workload.gates.length === 0) {
    return (
      <StatusLabel tone="blocked" plain sentence>
        <Clipped text={blocked} lines={2} />
      </StatusLabel>
    );
  }
  return (
    <>
      <div style={STATE}>
        <RunState run={workload} links={links} />
      </div>
      {progress && <ProgressBar progress={progress} of={workload} />}
    </>
  );
}

/** One workload of the list. `memo` renders it again only after a change. */
export const WorkloadRow = memo(
  (props: {
    workload: WorkloadSummary;
    links: Links;
    /** Undefined if people can't choose workloads. */
    chosen?: boolean;
    onChoose(uid: string, chosen: boolean): void;
  }) => {
    const { workload, links, chosen, onChoose } = props;
    const t = useText();
    const classes = useRowStyles();
    const { name, pipeline, attempt, startedAt, finishedAt } = workload;
    const tries =
      attempt > 1
        ? `${t('list.attempt', { attempt: String(attempt) })} · `
        : '';
    return (
      <TableRow hover className={classes.row} selected={chosen}>
        {chosen !== undefined && (
          <ChoiceCell
            label={t('control.choose', { name })}
            checked={chosen}
            onChange={is => onChoose(workload.uid, is)}
          />
        )}
        <TableCell>
          <Clipped text={name}>
            <Link to={links.workload(workload)} className={classes.name}>
              {name}
            </Link>
          </Clipped>
          <span className={classes.quiet}>
            <Clipped text={`${tries}${secondLine(workload)}`} />
          </span>
        </TableCell>
        <TableCell title={workload.blocked ? undefined : workload.message}>
          <State workload={workload} links={links} />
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
