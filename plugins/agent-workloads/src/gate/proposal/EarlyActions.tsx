import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import {
  errorCause,
  type GateView,
  taskPath,
  withoutTerminalCodes,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { Section } from '../../shared/components/Section';
import { useText } from '../../shared/hooks/useText';
import { hasTrouble, formatEarly } from './early';
import { EarlyState } from './EarlyState';
import {
  isEarly,
  isSelectable,
  type JudgedAction,
  mustStayVisible,
  needsPerson,
} from './proposal';

/** People look at the first ones. A proposal can have a thousand actions. */
const SHOWN = 10;

const useStyles = makeStyles(theme => ({
  alert: { marginBottom: theme.spacing(2) },
  list: { listStyle: 'none', margin: 0, padding: 0 },
  item: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0.5, 1.5),
    paddingTop: theme.spacing(0.75),
    overflowWrap: 'anywhere',
  },
}));

/** What the backend began before people decided. After an approval, the outcome of all actions says it. */
export const EarlyActions = (props: {
  gate: GateView;
  actions: readonly JudgedAction[];
}) => {
  const { gate, actions } = props;
  const t = useText();
  const classes = useStyles();
  const early = actions.filter(isEarly);
  if (early.length === 0 || gate.state === 'Approved') return null;
  const troubled = early.filter(hasTrouble);
  if (gate.state !== 'Waiting') {
    return (
      <Section title={t('gate.early.title')}>
        <div>
          {formatEarly(t, actions)} {t('gate.early.stays')}
        </div>
        <List
          actions={[...troubled, ...early.filter(one => !hasTrouble(one))]}
        />
      </Section>
    );
  }
  // A gate can also wait although the policy allows each of its actions.
  const count =
    actions.filter(needsPerson).length || actions.filter(isSelectable).length;
  return (
    <Alert
      role="status"
      severity={troubled.length > 0 ? 'warning' : 'info'}
      className={classes.alert}
    >
      {formatEarly(t, actions)}{' '}
      {count > 0 && t('gate.early.needsApproval', { count })}
      {troubled.length > 0 && <List actions={troubled} />}
    </Alert>
  );
};

function List({ actions }: { actions: readonly JudgedAction[] }) {
  const t = useText();
  const classes = useStyles();
  const list = (part: readonly JudgedAction[]) => (
    <ul className={classes.list}>
      {part.map(action => {
        const { message = '', task } = action.portal?.result ?? {};
        const text = withoutTerminalCodes(message);
        return (
          <li key={action.id} className={classes.item}>
            <EarlyState action={action} />
            <span dir="auto">{action.title}</span>
            {text && <span dir="auto">{errorCause(text) ?? text}</span>}
            {task && (
              <Link to={taskPath(task)} underline="always">
                {t('gate.portal.task')}
              </Link>
            )}
          </li>
        );
      })}
    </ul>
  );
  const isShown = (action: JudgedAction, index: number) =>
    index < SHOWN || mustStayVisible(action);
  const rest = actions.filter((action, index) => !isShown(action, index));
  return (
    <>
      {list(actions.filter(isShown))}
      {rest.length > 0 && (
        <LazyDetails
          summary={t('gate.fold.more', { number: String(rest.length) })}
        >
          {list(rest)}
        </LazyDetails>
      )}
    </>
  );
}
