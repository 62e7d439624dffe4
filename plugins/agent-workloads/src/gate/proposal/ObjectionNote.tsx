import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import type {
  GateLink,
  Objection,
  ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EntityLink } from '../../shared/components/EntityLink';
import { LocalTime } from '../../shared/components/Times';
import { toneColor } from '../../shared/theme/toneColors';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';
import { useWorkloadRef } from '../../shared/hooks/useWorkloadRef';
import { WhenInView } from '../../shared/components/WhenInView';
import { RequestedChange } from './RequestedChange';

const useStyles = makeStyles(theme => ({
  note: {
    marginTop: theme.spacing(0.5),
    paddingLeft: theme.spacing(1.5),
    borderLeft: `3px solid ${toneColor(theme, 'waiting')}`,
    fontSize: '0.875rem',
    overflowWrap: 'anywhere',
  },
  // Each action of a proposal that was sent back has the same review. The earlier gate shows all of it.
  comment: {
    margin: 0,
    whiteSpace: 'pre-wrap',
    display: '-webkit-box',
    WebkitBoxOrient: 'vertical',
    WebkitLineClamp: 3,
    overflow: 'hidden',
  },
}));

/** An earlier objection to the action, or to one with its parameters. It has details only if the user may read that run. */
export const ObjectionNote = (props: {
  action: ProposedAction;
  objection: Objection;
}) => {
  const { kind, at, by, comment, parameters, gate, otherAction } =
    props.objection;
  const t = useText();
  const classes = useStyles();
  return (
    <div className={classes.note}>
      <strong>
        {by ? (
          <WhenInView text={by}>
            <EntityLink entityRef={by} />
          </WhenInView>
        ) : (
          t('gate.objection.someone')
        )}{' '}
        {otherAction
          ? t(`gate.objection.other.${kind}`, {
              action: otherAction.title
                ? `“${otherAction.title}”`
                : t('gate.objection.other.hidden'),
            })
          : t(`gate.objection.${kind}`)}
      </strong>
      {' · '}
      <WhenInView text={at}>
        {gate ? <EarlierGateLink gate={gate} at={at} /> : <LocalTime at={at} />}
      </WhenInView>
      {comment && (
        <blockquote dir="auto" className={classes.comment}>
          {comment}
        </blockquote>
      )}
      {parameters && (
        <RequestedChange action={props.action} requested={parameters} />
      )}
    </div>
  );
};

function EarlierGateLink({ gate, at }: { gate: GateLink; at: string }) {
  const { workload: name, uid, attempt, nodeId } = gate;
  // Objections are per pipeline, so the earlier run is in the same namespace.
  const run = { ...useWorkloadRef(), name, uid };
  const to = useLinks().workload(run, 'gate', { attempt, gate: nodeId });
  return (
    <Link underline="always" to={to}>
      <LocalTime at={at} />
    </Link>
  );
}
