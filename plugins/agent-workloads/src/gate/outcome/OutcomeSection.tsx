import { type ReactNode, useState } from 'react';
import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import {
  isFinalPhase,
  taskPath,
  type WorkloadDetail,
  withoutTerminalCodes,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { DividedList } from '../../shared/components/DividedList';
import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import { ContinueNotice } from './ContinueNotice';
import { isRequest } from '../request';
import {
  isChanged,
  pairParameters,
  getParameterView,
} from '../proposal/parameters';
import { ParameterList } from '../proposal/ParameterList';
import {
  listActionsForTotal,
  listGatesToContinue,
  type Outcome,
  getActionOutcomes,
} from './results';
import { formatTotal } from '../decision/formatSelection';
import { ErrorAlert } from '../../shared/components/ErrorAlert';
import { RefText } from '../../shared/components/RefText';
import { OUTCOME_TONES } from './outcomeTones';
import { useResults } from '../../shared/hooks/useWorkload';
import { Section } from '../../shared/components/Section';
import { StatusLabel } from '../../shared/components/StatusLabel';
import { useText } from '../../shared/hooks/useText';
import { WhenInView } from '../../shared/components/WhenInView';
import { useApprovedGates } from './useApprovedGates';
import { ResultMessage } from '../context/ResultMessage';
import { isRefusal } from '../../shared/format/errors';

/** A proposal can have a thousand actions, so the rest is collapsed. */
const INITIAL_COUNT = 10;

/** The card of what came out: what the steps of an attempt have done, compared with what was approved. Nothing if it would be empty. */
export const OutcomeSection = (props: {
  /** The workload as this attempt ran it. */
  workload: WorkloadDetail;
  /** Other outputs, above the actions. */
  children?: ReactNode;
}) => {
  const { workload, children } = props;
  const results = useResults(workload, workload.attempt);
  const approved = useApprovedGates(workload);
  const t = useText();
  const [showAll, setShowAll] = useState(false);
  const renderCard = (actions: ReactNode, summary?: string) =>
    children || actions ? (
      <Section
        title={t('gate.outcome.title')}
        aside={summary && <span>{summary}</span>}
      >
        {children}
        {actions && (
          <div style={{ marginTop: children ? 12 : 0 }}>{actions}</div>
        )}
      </Section>
    ) : null;
  // Such an action can wait, or be dropped, before any step reports.
  const hasSharedAction = approved.data?.some(({ actions }) =>
    actions.some(({ portal }) => portal?.otherGates?.length),
  );
  if (results.data?.length === 0 && !hasSharedAction) return renderCard(null);
  // Without the approval, the page would call everything unapproved.
  if (!results.data || approved.data === undefined) {
    const error = results.error ?? approved.error;
    // Other outputs already say whom to ask.
    if (isRefusal(error))
      return renderCard(
        !children && (
          <Muted as="div">
            <RefText text={error.message} />
          </Muted>
        ),
      );
    return renderCard(
      error && (
        <ErrorAlert title={t('gate.outcome.loadFailed')} error={error} />
      ),
    );
  }
  const unreadable = results.data.filter(({ problem }) => problem);
  const unsent = results.data.filter(one => one.notificationProblem);
  const outcomes = getActionOutcomes(approved.data, results.data, {
    isRequest: isRequest(workload),
    isEnded: isFinalPhase(workload.phase),
  });
  if (unreadable.length + unsent.length + outcomes.length === 0)
    return renderCard(null);
  const shown = outcomes.filter(
    ({ staysVisible }, index) =>
      showAll || index < INITIAL_COUNT || staysVisible,
  );
  const leftOut = outcomes.filter(({ state }) => state === 'leftOut').length;
  return renderCard(
    <>
      {unreadable.map(({ nodeId, step, problem }) => (
        <Notice key={nodeId} severity="error" gutterBottom>
          {t('gate.outcome.unreadable', { step, problem: problem ?? '' })}
        </Notice>
      ))}
      {unsent.map(({ nodeId, step, notificationProblem: problem = '' }) => (
        <Notice key={nodeId} severity="warning" gutterBottom>
          {t('gate.outcome.invalidNotification', { step, problem })}
        </Notice>
      ))}
      {listGatesToContinue(approved.data ?? []).map(dossier => (
        <ContinueNotice
          key={dossier.gate.nodeId}
          workload={workload}
          dossier={dossier}
          onContinued={approved.refetch}
        />
      ))}
      <DividedList>
        {shown.map(outcome => (
          <OutcomeItem key={outcome.id} outcome={outcome} />
        ))}
      </DividedList>
      {shown.length < outcomes.length && (
        <Button size="small" color="primary" onClick={() => setShowAll(true)}>
          {t('gate.outcome.all', { number: String(outcomes.length) })}
        </Button>
      )}
    </>,
    [
      leftOut > 0 &&
        t('gate.outcome.leftOutCount', { number: String(leftOut) }),
      formatTotal(t, listActionsForTotal(outcomes)),
    ]
      .filter(Boolean)
      .join(' · '),
  );
};

function OutcomeItem({ outcome }: { outcome: Outcome }) {
  const {
    title,
    state,
    proposed,
    runs,
    because,
    result,
    otherGates = [],
  } = outcome;
  // The notice above the list says why actions wait.
  const message =
    state === 'waiting' ? '' : withoutTerminalCodes(outcome.message ?? '');
  const t = useText();
  const shown = getParameterView(proposed ?? {});
  const changes = pairParameters(
    shown.select(proposed?.parameters),
    shown.select(runs?.parameters),
  ).filter(isChanged);
  const runsAs =
    result?.by === 'policy'
      ? t('gate.portal.ownAccount')
      : t('gate.portal.permissionsOf', { person: result?.by ?? '' });
  return (
    <li>
      <ButtonRow gap={12} style={{ whiteSpace: 'pre-wrap' }}>
        <StatusLabel tone={OUTCOME_TONES[state]}>
          {t(`gate.outcome.${state}`)}
        </StatusLabel>
        <span dir="auto">{title}</span>
        {changes.length > 0 && (
          // The agent's title can name the values from before the change.
          <>
            <StatusLabel tone="stopped">
              {t('gate.proposal.edited')}
            </StatusLabel>
            <ParameterList pairs={changes} schema={shown.schema} />
          </>
        )}
        {because && (
          <Muted>
            {because.kind === 'excluded' && (
              <RefText text={t('gate.outcome.excluded', because)} />
            )}
            {because.kind === 'denied' && t('gate.verdict.deny')}
            {because.kind === 'earlier' && t('gate.outcome.earlier', because)}
          </Muted>
        )}
        {state === 'awaitsGates' && (
          <Muted>
            {t('gate.outcome.gates', {
              count: otherGates.length,
              gates: otherGates.join(', '),
            })}
          </Muted>
        )}
        {message && (
          <Muted as="div" style={{ display: 'contents' }}>
            <ResultMessage text={message} />
          </Muted>
        )}
        {outcome.url && (
          <Link to={outcome.url} underline="always" noTrack>
            {outcome.url}
          </Link>
        )}
        {result?.by && (
          <Muted>
            <WhenInView text={runsAs}>
              <RefText text={runsAs} />
            </WhenInView>
          </Muted>
        )}
        {result?.task && (
          <Link to={taskPath(result.task)} underline="always">
            {t('gate.portal.task')}
          </Link>
        )}
      </ButtonRow>
    </li>
  );
}
