import { makeStyles } from '@material-ui/core/styles';
import {
  isChangeable,
  type EvaluatedAction,
  type ProposalChanges,
} from './proposal';
import type { Draft } from '../decision/selection';
import type { RequestedChanges } from '../decision/sendBack';
import { ActionCheckbox, CHECKBOX_WIDTH } from './ActionCheckbox';
import { ActionItem, type RowContext } from './ActionItem';
import { useDeferredItems } from '../../shared/hooks/useDeferredItems';
import { useText } from '../../shared/hooks/useText';

const FIRST_ACTIONS = 20;

const useStyles = makeStyles(theme => ({
  list: { listStyle: 'none', margin: 0, padding: 0 },
  heading: {
    margin: theme.spacing(2, 0, 0),
    paddingBottom: theme.spacing(0.5),
    fontSize: '0.9375rem',
    fontWeight: 700,
    overflowWrap: 'anywhere',
  },
}));

type Props = {
  name?: string;
  actions: readonly EvaluatedAction[];
  context: RowContext;
  draft: Draft;
  changes?: ProposalChanges;
  requested?: RequestedChanges['byAction'];
  isOneOfMany: boolean;
};

/** The actions of a group, or those without a group. */
export const ActionGroup = (props: Props) => {
  const { name, actions, draft, changes, context, isOneOfMany } = props;
  const classes = useStyles();
  const shown = useDeferredItems(actions, FIRST_ACTIONS);
  return (
    <>
      {name !== undefined && <Heading {...props} name={name} />}
      <ul className={classes.list}>
        {shown.map(action => (
          <ActionItem
            key={action.id}
            action={action}
            context={context}
            isOneOfMany={isOneOfMany}
            isExcluded={draft.excluded.has(action.id)}
            edited={draft.edited.get(action.id)}
            isNew={changes?.isNew.has(action.id)}
            earlier={changes?.before.get(action.id)}
            requested={props.requested?.get(action.id)}
          />
        ))}
      </ul>
    </>
  );
};

/** Its checkbox selects all actions that people may select. */
function Heading({ name, actions, draft, context }: Props & { name: string }) {
  const { select } = context;
  const t = useText();
  const classes = useStyles();
  const title = t('gate.proposal.group', {
    name,
    size: String(actions.length),
  });
  const ids = actions.filter(isChangeable).map(({ id }) => id);
  const excludedCount = ids.filter(id => draft.excluded.has(id)).length;
  return (
    <h3
      className={classes.heading}
      style={{ paddingLeft: select && CHECKBOX_WIDTH }}
    >
      {select ? (
        <ActionCheckbox
          label={title}
          disabled={ids.length === 0}
          checked={
            ids.length > 0
              ? excludedCount === 0
              : actions.some(({ verdict }) => verdict !== 'deny')
          }
          indeterminate={excludedCount > 0 && excludedCount < ids.length}
          onChange={() => select.toggle(ids)}
        />
      ) : (
        title
      )}
    </h3>
  );
}
