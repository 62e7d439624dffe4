import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type {
  GateView,
  Proposal,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EntityLink } from '../../shared/components/EntityLink';
import { RefText } from '../../shared/components/RefText';
import { StatusLabel } from '../../shared/components/StatusLabel';
import { getReplacedApprovals } from './selection';
import { SelectionDetails } from './SelectionDetails';
import { Moment } from '../../shared/components/Times';
import { useText } from '../../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  list: { listStyle: 'none', margin: 0, padding: 0 },
  item: {
    padding: theme.spacing(1, 0),
    borderTop: `1px solid ${theme.palette.divider}`,
    '&:last-child': { paddingBottom: 0 },
  },
  quiet: { color: theme.palette.text.secondary },
  comment: {
    margin: theme.spacing(0.5, 0, 0),
    paddingLeft: theme.spacing(1.5),
    borderLeft: `3px solid ${theme.palette.divider}`,
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
}));

/** All decisions at a gate, with person, time, comment and changes. */
export const DecisionList = (props: {
  gate: Pick<GateView, 'decisions' | 'state'>;
  proposal?: Proposal;
}) => {
  const t = useText();
  const classes = useStyles();
  const { decisions, state } = props.gate;
  if (decisions.length === 0) {
    return state === 'Waiting' ? null : (
      <Typography variant="body2" color="textSecondary">
        {t(`gate.decisions.${state === 'Approved' ? 'policy' : 'nobody'}`)}
      </Typography>
    );
  }
  const replaced = getReplacedApprovals(decisions).map(({ id }) => id);
  return (
    <ul className={classes.list}>
      {decisions.map(
        ({ id, by, decision, comment, selection, at, assignee }) => (
          <li key={id} className={classes.item}>
            <EntityLink entityRef={by} />{' '}
            {assignee ? (
              <RefText text={t('gate.decisions.delegate', { assignee })} />
            ) : (
              t(`gate.decisions.${decision}`)
            )}{' '}
            <span className={classes.quiet}>
              <Moment at={at} />
            </span>{' '}
            {replaced.includes(id) && (
              <StatusLabel tone="skipped" sentence>
                {t('gate.decisions.replaced')}
              </StatusLabel>
            )}
            {comment && <p className={classes.comment}>{comment}</p>}
            {selection && (
              <SelectionDetails
                selection={selection}
                proposal={props.proposal}
                isRequested={decision === 'sendBack'}
              />
            )}
          </li>
        ),
      )}
    </ul>
  );
};
