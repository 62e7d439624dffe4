import { Link } from '@backstage/core-components';
import type {
  GateView,
  Selection,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NO_FILTERS } from '../../list/listFilters';
import { useWorkloads } from '../../list/useWorkloads';
import { ButtonLink } from '../../shared/components/ButtonLink';
import { Muted } from '../../shared/components/Muted';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';
import { getDecisionEffect, findNextGate, type Vote } from '../gates';
import { isRequest } from '../request';
import { useFocusOnMount } from './useFocusOnMount';
import { isPlainGate } from '../context/plainGate';
import { formatAnswers } from './suppliedAnswers';

/** The API lists at most this many workloads at once. */
const MAX_WAITING = 100;

/** To the people who decide it, a request is not a run. */
const REQUEST_EFFECTS: Record<string, 'mayAskAgain' | 'recorded' | undefined> =
  {
    triesAgain: 'mayAskAgain',
    goesOn: 'recorded',
    complete: 'recorded',
    ended: 'recorded',
  };

/** The effect of the user's decision. */
export const DecisionResult = (props: {
  workload: WorkloadDetail;
  gate: GateView;
  decision: Vote;
  /** What the user submitted for the step's supplied outputs. */
  answers?: Selection['answers'];
}) => {
  const { workload, gate, decision, answers } = props;
  const t = useText();
  const links = useLinks();
  const sentence = useFocusOnMount<HTMLElement>();
  const runEffect = getDecisionEffect(decision, gate, workload.phase);
  const effect =
    (isRequest(workload) && REQUEST_EFFECTS[runEffect]) ||
    (runEffect === 'triesAgain' && isPlainGate(workload, gate)
      ? 'startsAgain'
      : runEffect);
  return (
    <div>
      <strong ref={sentence} tabIndex={-1} style={{ outline: 0 }}>
        {answers
          ? `${t('gate.result.answered')} ${formatAnswers(t, answers)}.`
          : t(`gate.result.${decision}`)}
      </strong>{' '}
      {/* The card says whom the gate still waits for. */}
      <span role="status">
        {effect !== 'needsMore' &&
          t(
            `gate.result.${
              effect === 'goesOn' && gate.beforeStart && decision === 'approve'
                ? 'starts'
                : effect
            }`,
          )}
      </span>{' '}
      {runEffect === 'complete' && !isRequest(workload) && (
        <Link
          to={links.workload(workload, 'artifacts', { attempt: gate.attempt })}
          underline="always"
        >
          {t('workload.banner.results')}
        </Link>
      )}
    </div>
  );
};

/** Leads from the gate that the user has decided to the most urgent one that waits for them. */
export const NextGate = (decided: { uid: string; nodeId: string }) => {
  const t = useText();
  const links = useLinks();
  const { data: waiting } = useWorkloads(NO_FILTERS, {
    waitingForMe: true,
    limit: MAX_WAITING,
  });
  if (!waiting) return null;
  const next = findNextGate(waiting.items, decided);
  return next ? (
    <ButtonLink
      to={links.gate(next.workload, next.gate)}
      variant="outlined"
      color="primary"
    >
      {t('gate.result.next')}
    </ButtonLink>
  ) : (
    <Muted as="div">{t('gate.result.noNext')}</Muted>
  );
};
