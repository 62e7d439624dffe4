import { makeStyles } from '@material-ui/core/styles';
import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useText } from '../../shared/hooks/useText';
import { ParameterList } from './ParameterList';
import { isChanged, pairsOf, type Parameters, shownPart } from './parameters';

const useStyles = makeStyles(theme => ({
  line: {
    display: 'flex',
    flexWrap: 'wrap',
    gap: theme.spacing(0, 1),
    fontSize: '0.875rem',
  },
}));

/** What an approver asked for earlier, where it differs from the action as it is proposed now. */
export const RequestedChange = (props: {
  action: ProposedAction;
  requested: Parameters | 'excluded';
}) => {
  const { action, requested } = props;
  const t = useText();
  const classes = useStyles();
  if (requested === 'excluded')
    return (
      <strong className={classes.line}>{t('gate.requested.excluded')}</strong>
    );
  const shown = shownPart(action);
  const differences = pairsOf(shown.of(action.parameters), shown.of(requested))
    .filter(isChanged)
    // Without the arrow of an edit, because approving does not apply these values.
    .map(pair => ({ ...pair, before: pair.after }));
  return (
    <div className={classes.line}>
      <strong>
        {t(`gate.requested.${differences.length > 0 ? 'instead' : 'applied'}`)}
      </strong>
      <ParameterList schema={shown.schema} pairs={differences} />
    </div>
  );
};
