import { useMemo, useRef } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getArtifactKey,
  getArtifactTitle,
  listImages,
  groupDocuments,
} from '../files/artifacts';
import { useArtifacts } from '../files/useStoredFile';
import { Await } from '../shared/components/Await';
import { Muted } from '../shared/components/Muted';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { jumpTo } from './decision/jumpTo';
import { SelectionDetails } from './decision/SelectionDetails';
import { matchRequestedChanges } from './decision/sendBack';
import { useMissingImages } from './decision/useMissingImages';
import { Notice } from '../shared/components/Notice';
import { listFailedChecks, listWarnings } from './evidence/boundEvidence';
import { LineCommentProvider } from './evidence/LineCommentProvider';
import { EvidenceSection } from './evidence/EvidenceSection';
import { useDiffCheck } from './evidence/useDiffCheck';
import { GateLayout } from './GateLayout';
import { GateNotices } from './GateNotices';
import { PolicyErrorNotice } from './PolicyErrorNotice';
import { RevisionNotice } from './RevisionNotice';
import { GateSummary } from './GateSummary';
import { OutcomeSection } from './outcome/OutcomeSection';
import { EarlyActions } from './proposal/EarlyActions';
import { compareProposals } from './proposal/proposal';
import { ProposalSection } from './proposal/ProposalSection';
import { formatPercent } from './proposal/sharedFacts';
import { isRequest } from './request';
import { GateDetails } from './rules/GateDetails';
import { OfferedRule } from './rules/OfferedRule';
import { useRuleOffer } from './rules/useRuleOffer';
import { usePreviousProposal } from './useDossier';
import { useGateReview } from './useGateReview';
import { ContextPart } from './context/ContextPart';
import { RunValues } from './context/RunValues';
import { ContextSection } from './context/ContextSection';

const useStyles = makeStyles(theme => ({
  values: {
    overflowWrap: 'anywhere',
    '& > div': { marginTop: theme.spacing(2) },
  },
}));

/** A gate in an environment: its proposal or its context, and the evidence. */
export const GatePanel = (props: {
  workload: WorkloadDetail;
  gate: GateView;
}) => {
  const { workload } = props;
  const review = useGateReview(workload, props.gate);
  const { gate, isOpen, isPlain, attempt, dossier, actions, decision } = review;
  const facts = dossier.data;
  const t = useText();
  const classes = useStyles();
  const evidence = useRef<HTMLHeadingElement>(null);
  // The same files as in the inbox's preview.
  const artifacts = useArtifacts(workload, gate.attempt, { unpack: false });
  const offer = useRuleOffer(workload, gate);
  const earlier = usePreviousProposal(workload, gate);
  const changes = useMemo(
    () => earlier && facts && compareProposals(earlier.actions, actions),
    [earlier, facts, actions],
  );
  const requested = useMemo(
    () =>
      earlier?.requested &&
      facts &&
      matchRequestedChanges(earlier.requested, actions),
    [earlier, facts, actions],
  );
  const diffs = useDiffCheck(artifacts.data, workload.target !== undefined);
  const isLoading =
    diffs.isLoading ||
    review.isDossierLoading ||
    [attempt, artifacts].some(
      ({ data, error }) => data === undefined && !error,
    );
  const { missing, onMissing } = useMissingImages();
  const unseen = new Set([
    ...(attempt.data ? [] : [t('gate.evidence.facts')]),
    ...(isPlain && !facts?.context ? [t('gate.context.name')] : []),
    ...(isPlain || facts ? [] : [t('gate.actions.title')]),
    ...(artifacts.data ? [] : [t('gate.evidence.files')]),
    ...(artifacts.data ?? [])
      .filter(artifact => missing.has(getArtifactKey(artifact)))
      .map(getArtifactTitle),
  ]);
  const closedTitle = isPlain ? 'gate.context.titleClosed' : 'gate.titleClosed';
  const title = t(isOpen ? 'gate.title' : closedTitle);
  // Beside the confidence of single actions, a second number would only confuse.
  const confidence =
    facts?.confidenceBasis ||
    actions.some(
      action => (action.confidence ?? facts?.confidence) !== facts?.confidence,
    )
      ? undefined
      : facts?.confidence;
  return (
    <GateLayout
      review={review}
      unseen={isLoading ? undefined : [...unseen, ...review.contextProblems]}
      diffProblems={isLoading ? [] : diffs.problems}
      isDiffLarge={diffs.isLarge}
      offer={<OfferedRule workload={workload} {...offer} />}
    >
      <EarlyActions gate={gate} actions={actions} />
      {gate.state === 'Approved' && <OutcomeSection workload={workload} />}
      <PolicyErrorNotice gate={gate} />
      <RevisionNotice gate={gate} />
      {isOpen && <GateNotices review={review} />}
      {[
        ...new Set(listFailedChecks(actions).map(({ message }) => message)),
      ].map(message => (
        <Notice key={message} severity="error" gutterBottom>
          <strong>{message}</strong>
        </Notice>
      ))}
      {isOpen &&
        listWarnings(actions).map(warning => (
          <Notice key={warning} severity="warning" gutterBottom>
            {warning}
          </Notice>
        ))}
      <Section
        title={
          gate.title ? t('workload.banner.gate', { gate: gate.title }) : title
        }
        aside={
          confidence !== undefined && (
            <Muted>
              {t('gate.actions.confidence', {
                value: formatPercent(confidence),
              })}
            </Muted>
          )
        }
      >
        <GateSummary
          review={review}
          requested={
            requested?.unmatched && (
              <SelectionDetails
                isRequested
                selection={requested.unmatched}
                proposal={earlier}
              />
            )
          }
        />
        {isPlain && (
          <ContextSection
            review={review}
            evidence={[
              ...groupDocuments(artifacts.data ?? []).evidence,
              ...listImages(artifacts.data ?? []),
            ]}
          />
        )}
        {!gate.problem && gate.proposalDigest && (
          <Await
            query={dossier}
            errorTitle={t('gate.proposal.failed')}
            skeleton={120}
          >
            {loaded => (
              <ProposalSection
                gate={gate}
                dossier={loaded}
                actions={actions}
                isRequest={isRequest(workload)}
                draft={decision.draft}
                isDraftKnown={decision.me !== undefined}
                changes={changes}
                requested={requested?.byAction}
                ruleForm={offer.form}
                onSelect={decision.mayDecide ? decision.onSelect : undefined}
                onEvidence={
                  artifacts.data?.some(file => file.artifact !== 'proposal')
                    ? () => evidence.current && jumpTo(evidence.current)
                    : undefined
                }
              />
            )}
          </Await>
        )}
        <Await
          query={artifacts}
          errorTitle={t('gate.evidence.failed')}
          skeleton={80}
        >
          {files => (
            <LineCommentProvider decision={decision}>
              <EvidenceSection
                headingRef={evidence}
                completeness={facts?.confidenceBasis && facts.confidence}
                attempt={attempt}
                artifacts={files}
                actions={actions}
                isRequest={isRequest(workload)}
                allLink={review.artifactsLink}
                onMissing={onMissing}
                onDiffState={diffs.onState}
              />
            </LineCommentProvider>
          )}
        </Await>
        {!isPlain && (
          <div className={classes.values}>
            <RunValues
              attempt={attempt.data}
              spec={workload.spec}
              isUnfolded
              frame={ContextPart}
            />
          </div>
        )}
        <GateDetails review={review} />
      </Section>
    </GateLayout>
  );
};
