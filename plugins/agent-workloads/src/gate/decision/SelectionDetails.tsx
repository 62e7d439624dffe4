import { makeStyles } from '@material-ui/core/styles';
import type {
  Proposal,
  Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isChanged, pairParameters } from '../proposal/parameters';
import { ParameterList } from '../proposal/ParameterList';
import { formatSelection } from './formatSelection';
import { type Text, useText } from '../../shared/hooks/useText';

/** More lines would hide the other decisions. */
const MAX_EXPANDED_LINES = 5;

const useStyles = makeStyles(theme => ({
  root: { marginTop: theme.spacing(0.5), overflowWrap: 'anywhere' },
  list: { margin: theme.spacing(0.5, 0), paddingLeft: theme.spacing(2.5) },
}));

/** What an approver changed about a proposal. */
export const SelectionDetails = (props: {
  selection: Selection;
  /** Undefined while it loads. Then ids replace the titles. */
  proposal?: Proposal;
  /** True if the changes were sent back, so nothing ran with them. */
  isRequested?: boolean;
}) => {
  const { selection, proposal } = props;
  const { excluded = [], included = [], edited = {}, answers = {} } = selection;
  const t = useText();
  const classes = useStyles();
  const actions = new Map(proposal?.actions.map(one => [one.id, one]));
  const questions = new Map(proposal?.questions?.map(one => [one.id, one]));
  const getTitle = (id: string) => actions.get(id)?.title ?? id;
  const changes = Object.entries(edited);
  const answered = Object.entries(answers);
  const summary = formatSelection(t, selection);
  return (
    <details
      className={classes.root}
      open={
        [excluded, included, changes, answered].flat().length <=
        MAX_EXPANDED_LINES
      }
    >
      <summary>
        {props.isRequested
          ? t('gate.requested.summary', { changes: summary })
          : summary}
      </summary>
      <ul className={classes.list}>
        {excluded.map(id => (
          <li key={`excluded ${id}`}>
            {t('gate.selection.without', { title: getTitle(id) })}
          </li>
        ))}
        {included.map(id => (
          <li key={`included ${id}`}>
            {t('gate.selection.again', { title: getTitle(id) })}
          </li>
        ))}
        {changes.map(([id, parameters]) => (
          <li key={`edited ${id}`}>
            {getTitle(id)}
            <ParameterList
              schema={actions.get(id)?.schema}
              pairs={pairParameters(
                actions.get(id)?.parameters,
                parameters,
              ).filter(isChanged)}
            />
          </li>
        ))}
        {answered.map(([id, answer]) => (
          <li key={`answer ${id}`}>
            {questions.get(id)?.text ?? id}{' '}
            <strong>{formatAnswer(t, answer)}</strong>
          </li>
        ))}
      </ul>
    </details>
  );
};

function formatAnswer(t: Text, answer: string | number | boolean): string {
  if (typeof answer !== 'boolean') return String(answer);
  return t(answer ? 'launch.form.yes' : 'launch.form.no');
}
