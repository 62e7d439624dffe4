import { memo } from 'react';
import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Links } from '../shared/hooks/useLinks';
import { Clipped } from '../shared/components/Clipped';
import { RunState } from './RunState';
import { secondLine } from './secondLine';
import { StatusLabel } from '../shared/components/StatusLabel';
import { Moment } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  list: { listStyle: 'none', margin: 0, padding: 0 },
  run: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0.5, 1.5),
    padding: theme.spacing(1, 0),
    '& + &': { borderTop: `1px solid ${theme.palette.divider}` },
  },
  words: { flex: '1 1 200px', minWidth: 0 },
  name: { fontWeight: 600, overflowWrap: 'anywhere' },
  blocked: { flexBasis: '100%' },
  quiet: { color: theme.palette.text.secondary, fontSize: '0.8125rem' },
}));

/** `memo`, so that only changed runs render again. */
const Run = memo(({ run, links }: { run: WorkloadSummary; links: Links }) => {
  const classes = useStyles();
  return (
    <li className={classes.run}>
      <div className={classes.words}>
        <Link to={links.workload(run)} className={classes.name}>
          {run.name}
        </Link>
        <div className={classes.quiet}>
          <Clipped text={secondLine(run)} />
        </div>
      </div>
      <RunState run={run} links={links} />
      <span className={classes.quiet}>
        <Moment at={run.createdAt} short />
      </span>
      {run.blocked && (
        <div className={classes.blocked}>
          <StatusLabel tone="blocked" plain sentence>
            {run.blocked}
          </StatusLabel>
        </div>
      )}
    </li>
  );
});

/** A list of runs with a few lines each. */
export const RunList = (props: {
  runs: readonly WorkloadSummary[];
  links: Links;
}) => {
  const t = useText();
  const classes = useStyles();
  return (
    <ul className={classes.list} aria-label={t('list.table')}>
      {props.runs.map(run => (
        <Run
          key={`${run.cluster}/${run.uid}/${run.attempt}`}
          run={run}
          links={props.links}
        />
      ))}
    </ul>
  );
};
