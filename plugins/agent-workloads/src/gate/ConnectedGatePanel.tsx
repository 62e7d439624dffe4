import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { ArgoDeadlineNotice } from './context/ArgoDeadlineNotice';
import { ContextSection } from './context/ContextSection';
import { OtherRunsNotices } from './context/OtherRunsNotices';
import { GateLayout } from './GateLayout';
import { GateNotices } from './GateNotices';
import { formatGateLabel } from './gates';
import { GateSummary } from './GateSummary';
import { PolicyErrorNotice } from './PolicyErrorNotice';
import { RevisionNotice } from './RevisionNotice';
import { GateDetails } from './rules/GateDetails';
import { useGateReview } from './useGateReview';

/** A gate in a connected namespace. It has no proposal, and artifacts have no special names, so its context is all the evidence. */
export const ConnectedGatePanel = (props: {
  workload: WorkloadDetail;
  gate: GateView;
}) => {
  const t = useText();
  const review = useGateReview(props.workload, props.gate);
  const { gate, isOpen, dossier, isDossierLoading, suspend } = review;
  const hasContext = dossier.data?.context && !dossier.error;
  const start = gate.attempt > 1 ? 'again' : 'first';
  return (
    <GateLayout
      review={review}
      lacksContext={!isDossierLoading && !hasContext}
      unseen={isDossierLoading ? undefined : review.contextProblems}
    >
      <PolicyErrorNotice gate={gate} />
      <RevisionNotice gate={gate} />
      {isOpen && <OtherRunsNotices review={review} />}
      {isOpen && suspend && (
        <ArgoDeadlineNotice deadline={gate.deadline} suspend={suspend} />
      )}
      {isOpen && <GateNotices review={review} />}
      <Section title={formatGateLabel(t, gate)}>
        <GateSummary
          review={review}
          // Every gate here is manual, so only a denial needs an explanation.
          hidesReason={gate.policy?.verdict !== 'deny'}
          // An outcome names the state itself, and so does the reason of an inherited decision.
          showsState={!gate.outcome && !gate.reason?.startsWith(gate.state)}
        />
        {isOpen && suspend?.beforeStart && (
          <p style={{ margin: 0, fontSize: '1rem' }}>
            {t(`gate.start.${suspend.isRetry ? 'retry' : start}`)}
            {!suspend.isRetry &&
              !gate.terms.rules &&
              ` ${t('gate.start.noRule')}`}
          </p>
        )}
        <ContextSection review={review} />
        <GateDetails review={review} />
      </Section>
    </GateLayout>
  );
};
