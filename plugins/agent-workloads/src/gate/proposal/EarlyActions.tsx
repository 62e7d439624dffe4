import { Link } from '@backstage/core-components';
import {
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
import { hasProblem, formatEarlyActions } from './early';
import { EarlyState } from './EarlyState';
import {
  isEarly,
  isSelectable,
  type EvaluatedAction,
  mustStayVisible,
  needsReview,
} from './proposal';
import { ResultMessage } from '../context/ResultMessage';

/** A proposal can have a thousand actions, so the rest is collapsed. */
const INITIAL_COUNT = 10;

/**
 * The auto-approved actions that started before the gate was decided. After an
 * approval, `OutcomeSection` shows them instead.
 */
export const EarlyActions = (props: {
  gate: GateView;
  actions: readonly EvaluatedAction[];
}) => {
  const { gate, actions } = props;
  const t = useText();
  const early = actions.filter(isEarly);
  if (early.length === 0 || gate.state === 'Approved') return null;
  const withProblems = early.filter(hasProblem);
  if (gate.state !== 'Waiting') {
    return (
      <Section title={t('gate.early.title')}>
        <div>
          {formatEarlyActions(t, actions)} {t('gate.early.stays')}
        </div>
        <List
          actions={[...withProblems, ...early.filter(one => !hasProblem(one))]}
        />
      </Section>
    );
  }
  // A gate can also wait although the policy allows each of its actions.
  const count =
    actions.filter(needsReview).length || actions.filter(isSelectable).length;
  return (
    <Notice
      role="status"
      severity={withProblems.length > 0 ? 'warning' : 'info'}
      gutterBottom
    >
      {formatEarlyActions(t, actions)}{' '}
      {count > 0 && t('gate.early.needsApproval', { count })}
      {withProblems.length > 0 && <List actions={withProblems} />}
    </Notice>
  );
};

function List({ actions }: { actions: readonly EvaluatedAction[] }) {
  const t = useText();
  const renderList = (part: readonly EvaluatedAction[]) => (
    <DividedList>
      {part.map(action => {
        const { message = '', task } = action.portal?.result ?? {};
        const text = withoutTerminalCodes(message);
        return (
          <li key={action.id}>
            <ButtonRow gap={12}>
              <EarlyState action={action} />
              <span dir="auto">{action.title}</span>
              {text && <ResultMessage text={text} />}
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
  const isShown = (action: EvaluatedAction, index: number) =>
    index < INITIAL_COUNT || mustStayVisible(action);
  const rest = actions.filter((action, index) => !isShown(action, index));
  return (
    <>
      {renderList(actions.filter(isShown))}
      {rest.length > 0 && (
        <LazyDetails
          summary={t('gate.fold.more', { number: String(rest.length) })}
        >
          {renderList(rest)}
        </LazyDetails>
      )}
    </>
  );
}
