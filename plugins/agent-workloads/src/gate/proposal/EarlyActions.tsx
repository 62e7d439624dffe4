import { Link } from '@backstage/core-components';
import {
  errorCause,
  type GateView,
  taskPath,
  withoutTerminalCodes,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { DividedList } from '../../shared/components/DividedList';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { Notice } from '../../shared/components/Notice';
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

/** What the backend began before people decided. After an approval, the outcome of all actions says it. */
export const EarlyActions = (props: {
  gate: GateView;
  actions: readonly JudgedAction[];
}) => {
  const { gate, actions } = props;
  const t = useText();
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
    <Notice
      role="status"
      severity={troubled.length > 0 ? 'warning' : 'info'}
      gutterBottom
    >
      {formatEarly(t, actions)}{' '}
      {count > 0 && t('gate.early.needsApproval', { count })}
      {troubled.length > 0 && <List actions={troubled} />}
    </Notice>
  );
};

function List({ actions }: { actions: readonly JudgedAction[] }) {
  const t = useText();
  const list = (part: readonly JudgedAction[]) => (
    <DividedList>
      {part.map(action => {
        const { message = '', task } = action.portal?.result ?? {};
        const text = withoutTerminalCodes(message);
        return (
          <li key={action.id}>
            <ButtonRow gap={12}>
              <EarlyState action={action} />
              <span dir="auto">{action.title}</span>
              {text && <span dir="auto">{errorCause(text) ?? text}</span>}
              {task && (
                <Link to={taskPath(task)} underline="always">
                  {t('gate.portal.task')}
                </Link>
              )}
            </ButtonRow>
          </li>
        );
      })}
    </DividedList>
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
