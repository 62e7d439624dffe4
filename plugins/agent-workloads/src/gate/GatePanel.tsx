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
import { RefText } from '../shared/components/RefText';
import { Section } from '../shared/components/Section';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useAttempt } from '../shared/hooks/useWorkload';
import { DecisionCard } from './decision/DecisionCard';
import { DecisionJump } from './decision/DecisionJump';
import { jumpTo } from './decision/jumpTo';
import { SelectionDetails } from './decision/SelectionDetails';
import { matchRequestedChanges } from './decision/sendBack';
import { useDecision } from './decision/useDecision';
import { useMissingImages } from './decision/useMissingImages';
import { Notice } from '../shared/components/Notice';
import { listFailedChecks, listWarnings } from './evidence/boundEvidence';
import { LineCommentProvider } from './evidence/LineCommentProvider';
import { EvidenceSection } from './evidence/EvidenceSection';
import { useDiffCheck } from './evidence/useDiffCheck';
import { GateNotices } from './GateNotices';
import { PolicyErrorNotice } from './PolicyErrorNotice';
import { GateSummary } from './GateSummary';
import { OutcomeSection } from './outcome/OutcomeSection';
import { EarlyActions } from './proposal/EarlyActions';
import { compareProposals, getEvaluatedActions } from './proposal/proposal';
import { ProposalSection } from './proposal/ProposalSection';
import { formatPercent } from './proposal/sharedFacts';
import { isRequest } from './request';
import { GateDetails } from './rules/GateDetails';
import { OfferedRule } from './rules/OfferedRule';
import { useRuleOffer } from './rules/useRuleOffer';
import { useDossier, usePreviousProposal } from './useDossier';
import { ArgoDeadlineNotice } from './context/ArgoDeadlineNotice';
import { ContextPart } from './context/ContextPart';
import { RunValues } from './context/RunValues';
import { ContextSection } from './context/ContextSection';
import { isPlainGate, omitAgentFacts } from './context/plainGate';
import { listQuestions } from './decision/suppliedAnswers';

const useStyles = makeStyles(theme => ({
  cards: {
    display: 'grid',
    gridTemplateColumns: 'minmax(0, 1fr)',
    alignItems: 'start',
    columnGap: theme.spacing(2),
    [theme.breakpoints.up('md')]: {
      gridTemplateColumns: 'minmax(0, 1fr) clamp(280px, 30%, 380px)',
    },
  },
  values: {
    overflowWrap: 'anywhere',
    '& > div': { marginTop: theme.spacing(2) },
  },
  // The form stays visible while people read the evidence. It scrolls if it is taller than the window.
  decision: {
    [theme.breakpoints.up('md')]: {
      position: 'sticky',
      top: theme.spacing(2),
      maxHeight: `calc(100vh - ${theme.spacing(4)}px)`,
      overflowY: 'auto',
    },
  },
}));

/** One gate as two cards: what will happen, and the user's decision. */
export const GatePanel = (props: {
  workload: WorkloadDetail;
  gate: GateView;
}) => {
  const { workload } = props;
  const isConnected = workload.connection !== undefined;
  const isPlain = isPlainGate(workload, props.gate);
  const gate = isPlain ? omitAgentFacts(props.gate) : props.gate;
  const t = useText();
  const classes = useStyles();
  const artifactsLink = useLinks().workload(workload, 'artifacts', {
    attempt: gate.attempt,
  });
  const heading = useRef<HTMLHeadingElement>(null);
  const evidence = useRef<HTMLHeadingElement>(null);
  const attempt = useAttempt(workload, gate.attempt);
  // The same files as in the inbox's preview.
  const artifacts = useArtifacts(workload, gate.attempt, { unpack: false });
  const dossier = useDossier(workload, gate);
  const facts = dossier.data;
  const actions = useMemo(
    () => (facts ? getEvaluatedActions(facts) : []),
    [facts],
  );
  const decision = useDecision(workload, gate, actions);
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
  const isOpen = gate.state === 'Waiting';
  const questions = facts ? listQuestions(facts) : [];
  const suspend =
    attempt.data?.nodes.find(({ id }) => id === gate.nodeId)?.suspend ??
    facts?.context?.suspend;
  // Artifacts have no special names in a connected namespace, so the context is all the evidence.
  const stored = isConnected ? [] : artifacts.data;
  const diffs = useDiffCheck(stored, workload.target !== undefined);
  const isLoading =
    diffs.isLoading ||
    // The gate and its files load separately, and an approval must be for the files on the page.
    (facts && facts.gate.revision?.number !== gate.revision?.number) ||
    (isConnected ? [dossier] : [attempt, artifacts, dossier]).some(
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
  const toConfirm = [
    ...(isConnected ? [] : unseen),
    ...(facts?.context?.problem ? [facts.context.problem] : []),
  ];
  const closedTitle = isPlain ? 'gate.context.titleClosed' : 'gate.titleClosed';
  const title = t(isOpen ? 'gate.title' : closedTitle);
  const name = gate.title ?? (isConnected ? gate.name : undefined);
  const shownActions = gate.problem ? [] : actions;
  // Beside the confidence of single actions, a second number would only confuse.
  const confidence =
    facts?.confidenceBasis ||
    actions.some(
      action => (action.confidence ?? facts?.confidence) !== facts?.confidence,
    )
      ? undefined
      : facts?.confidence;
  return (
    <div className={classes.cards}>
      <div>
        {decision.mayDecide && <DecisionJump heading={heading} />}
        <EarlyActions gate={gate} actions={actions} />
        {gate.state === 'Approved' && !isConnected && (
          <OutcomeSection workload={workload} />
        )}
        <PolicyErrorNotice gate={gate} />
        {gate.revision && (
          <Notice
            severity={isOpen ? 'warning' : 'info'}
            title={t('gate.revision.title')}
            items={gate.revision.changes.map(text => (
              <RefText text={text} />
            ))}
            gutterBottom
          >
            <RefText text={t('gate.revision.text', { at: gate.revision.at })} />
          </Notice>
        )}
        {isOpen && isConnected && suspend && (
          <ArgoDeadlineNotice deadline={gate.deadline} suspend={suspend} />
        )}
        {isOpen && (
          <GateNotices
            workload={workload}
            gate={gate}
            steps={attempt.data?.nodes ?? []}
            isPipelineChanged={attempt.data?.pipelineChanged}
            warnings={facts?.warnings}
            incomplete={facts?.incomplete}
          />
        )}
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
          title={name ? t('workload.banner.gate', { gate: name }) : title}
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
            gate={gate}
            actions={facts || dossier.error ? shownActions : undefined}
            usage={
              gate.attempt === workload.attempt ? workload.usage : undefined
            }
            questions={questions}
            isConnected={isConnected}
            feedback={workload.feedback}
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
              workload={workload}
              gate={gate}
              dossier={dossier}
              next={isOpen ? suspend?.next : undefined}
              questions={questions}
              evidence={[
                ...groupDocuments(stored ?? []).evidence,
                ...listImages(stored ?? []),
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
          {!isConnected && (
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
                    allLink={artifactsLink}
                    onMissing={onMissing}
                    onDiffState={diffs.onState}
                  />
                </LineCommentProvider>
              )}
            </Await>
          )}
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
          <GateDetails
            workload={workload}
            gate={gate}
            dossier={facts}
            artifactsLink={artifactsLink}
            actions={shownActions}
          />
        </Section>
      </div>
      <div className={classes.decision}>
        <DecisionCard
          workload={workload}
          gate={gate}
          proposal={facts && { actions: [...actions], questions }}
          decision={decision}
          suspend={suspend}
          lacksContext={
            isConnected &&
            !isLoading &&
            (!facts?.context || Boolean(dossier.error))
          }
          unseen={isLoading ? undefined : toConfirm}
          diffProblems={isLoading ? [] : diffs.problems}
          isDiffLarge={diffs.isLarge}
          headingRef={heading}
          offer={<OfferedRule workload={workload} {...offer} />}
        />
      </div>
    </div>
  );
};
