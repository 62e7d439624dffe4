import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import type {
  EnvironmentRef,
  GateLink,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RelativeTime } from '../shared/components/Times';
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
    color: theme.palette.text.secondary,
  },
}));

/** One with a label opens in a new tab, so that the form around it keeps its input. */
type PastGate = Omit<GateLink, 'nodeId'> & { nodeId?: string; label?: string };
type Props = { environment: EnvironmentRef };

export const PastGateLink = (props: Props & { gate: PastGate }) => {
  const { workload: name, uid, attempt, nodeId: gate, label } = props.gate;
  const workload = { ...props.environment, name, uid };
  const to = useLinks().workload(workload, 'gate', { attempt, gate });
  return (
    <Link underline="always" target={label && '_blank'} to={to}>
      {label ?? name}
    </Link>
  );
};

/** Links to past gates of a pipeline. */
export const GateLinks = (props: Props & { gates?: readonly PastGate[] }) => {
  const classes = useStyles();
  if (!props.gates?.length) return null;
  return (
    <ul className={classes.list}>
      {props.gates.map((gate, index) => (
        <li key={index}>
          <PastGateLink environment={props.environment} gate={gate} />{' '}
          <RelativeTime at={gate.at} />
        </li>
      ))}
    </ul>
  );
};
