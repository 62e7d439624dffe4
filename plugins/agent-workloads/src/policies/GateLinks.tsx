import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import type {
  EnvironmentRef,
  GateLink,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Moment } from '../shared/components/Times';
import { useLinks } from '../shared/hooks/useLinks';

const useStyles = makeStyles(theme => ({
  list: {
    display: 'flex',
    flexWrap: 'wrap',
    gap: theme.spacing(0.5, 2),
    listStyle: 'none',
    margin: theme.spacing(0.5, 0),
    padding: 0,
    overflowWrap: 'anywhere',
  },
  quiet: { color: theme.palette.text.secondary },
}));

/** Links to past gates of a pipeline. */
export const GateLinks = (props: {
  environment: EnvironmentRef;
  gates: readonly GateLink[];
}) => {
  const { environment, gates } = props;
  const classes = useStyles();
  const links = useLinks();
  if (gates.length === 0) return null;
  return (
    <ul className={classes.list}>
      {gates.map(({ workload: name, uid, attempt, nodeId, at }) => (
        <li key={[uid ?? name, attempt, nodeId].join('/')}>
          <Link
            underline="always"
            to={links.workload({ ...environment, name, uid }, 'gate', {
              attempt,
              gate: nodeId,
            })}
          >
            {name}
          </Link>{' '}
          <span className={classes.quiet}>
            <Moment at={at} />
          </span>
        </li>
      ))}
    </ul>
  );
};
