import { useMemo, useRef } from 'react';
import Grid from '@material-ui/core/Grid';
import { makeStyles } from '@material-ui/core/styles';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { artifactKey, artifactTitle } from '../files/artifacts';
import { useAttempt } from '../shared/hooks/useWorkload';
import { useArtifacts } from '../files/useStoredFile';
import { useWorkloadRef } from '../shared/hooks/useWorkloadRef';
import { Await } from '../shared/components/Await';
import { isEqual } from '../shared/isEqual';
import { Section } from '../shared/components/Section';
import { useMe } from '../shared/hooks/usePeople';
import { useText } from '../shared/hooks/useText';
import { DecisionForm } from './decision/DecisionForm';
import { DecisionJump } from './decision/DecisionJump';
import { DecisionList } from './decision/DecisionList';
import { DecisionResult } from './decision/DecisionResult';
import { DraftNotice } from './decision/DraftNotice';
import { sayEarly } from './proposal/early';
import { EarlyActions } from './proposal/EarlyActions';
import { EvidenceSection } from './evidence/EvidenceSection';
import { GateNotices } from './GateNotices';
import { GateRules } from './rules/GateRules';
import { GateSummary, GateTally } from './GateSummary';
import { jumpTo } from './decision/jumpTo';
import { draftName, dropDraft } from './decision/keptDrafts';
import { NotSaved } from './decision/NotSaved';
import { LastApproval } from './decision/LastApproval';
import { OfferedRule } from './rules/OfferedRule';
import { OutcomeSection } from './outcome/OutcomeSection';
import {
  compareProposals,
  isEarly,
  isSelectable,
  judgedActions,
} from './proposal/proposal';
import { ProposalSection } from './proposal/ProposalSection';
import {
  draftOf,
  hasApproved,
  lastApproval,
  selectedActions,
  selectionOf,
} from './decision/selection';
import { RemindButton } from './decision/RemindButton';
import { isRequest } from './request';
import { RetryNotice } from './outcome/RetryNotice';
import { SelectionEffect } from './decision/SelectionEffect';
import { SelectionDetails } from './decision/SelectionDetails';
import { matchRequestedChanges } from './decision/sendBack';
import { ShareDecision } from './decision/ShareDecision';
import { SignedRecordButton } from './outcome/SignedRecordButton';
import { useDecide } from './decision/useDecide';
import { useDossier, usePreviousProposal } from './useDossier';
import { useDraft } from './decision/useDraft';
import { useMissing } from './decision/useMissing';
import { UnsentText } from './decision/UnsentText';
import { VerdictSection } from './rules/VerdictSection';

const useStyles = makeStyles(theme => ({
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

/** One gate with its evidence, the decisions so far and the user's decision. */
export const GatePanel = (props: {
  workload: WorkloadDetail;
  gate: GateView;
  onChanged(): void;
}) => {
  const { workload, gate, onChanged } = props;
  const t = useText();
  const classes = useStyles();
  const heading = useRef<HTMLHeadingElement>(null);
  const evidence = useRef<HTMLHeadingElement>(null);
  const ref = useWorkloadRef();
  const me = useMe();
  const name = me && draftName(me, workload, gate);
  const decide = useDecide(ref, gate, onChanged, () => name && dropDraft(name));
  const open = gate.state === 'Waiting';
  // Somebody else decided first. The form is gone, but the user must learn that their own decision does not count.
  const refusal = open || !decide.error ? undefined : decide.error;
  const draftKey = gate.viewer.mayDecide ? name : undefined;
  const share = useDecide<'claim' | 'release' | 'withdraw'>(
    ref,
    gate,
    onChanged,
  );
  const attempt = useAttempt(workload, gate.attempt);
  const artifacts = useArtifacts(workload, gate.attempt);
  const dossier = useDossier(workload, gate);
  const facts = dossier.data;
  const judged = useMemo(() => (facts ? judgedActions(facts) : []), [facts]);
  const earlier = usePreviousProposal(workload, gate);
  const changes = useMemo(
    () => earlier && facts && compareProposals(earlier.actions, judged),
    [earlier, facts, judged],
  );
  const requested = useMemo(
    () =>
      earlier?.requested &&
      facts &&
      matchRequestedChanges(earlier.requested, judged),
    [earlier, facts, judged],
  );
  const last = lastApproval(gate.decisions);
  const standing = gate.outcome?.sentBack ? gate.outcome : last;
  const decided = decide.data;
  const isRecorded = gate.decisions.some(({ id }) => id === decided?.id);
  const { draft, onSelect, onAnswer, onComment } = useDraft(
    draftKey,
    // The gate has the user's decision a moment later.
    (decided && !isRecorded ? decided : standing)?.selection,
    judged,
  );
  // Somebody may approve again after another approver changed the selection.
  const isDone = decided && !(isRecorded && gate.viewer.mayDecide);
  const mayDecide = open && gate.viewer.mayDecide && !isDone;
  const allowed = {
    actions: judged.filter(isSelectable),
    questions: facts?.questions,
  };
  const undecided = judged.filter(action => !isEarly(action));
  const mayGetOffer =
    gate.state === 'Approved' &&
    me !== undefined &&
    hasApproved(gate.decisions, me);
  const selected = selectedActions(allowed.actions, draft);
  const selection = selectionOf(draft, allowed);
  const loading = [attempt, artifacts, dossier].some(
    ({ data, error }) => data === undefined && !error,
  );
  const { missing, onMissing } = useMissing();
  const unseen = new Set([
    ...(attempt.data ? [] : [t('gate.evidence.facts')]),
    ...(dossier.data ? [] : [t('gate.actions.title')]),
    ...(artifacts.data ? [] : [t('gate.evidence.screenshots')]),
    ...(artifacts.data ?? [])
      .filter(artifact => missing.has(artifactKey(artifact)))
      .map(artifactTitle),
  ]);
  return (
    <Grid container spacing={2}>
      <Grid item xs={12} md={8}>
        {mayDecide && <DecisionJump gate={gate} heading={heading} />}
        <EarlyActions gate={gate} actions={judged} />
        <RetryNotice workload={workload} />
        <GateSummary
          gate={gate}
          workload={workload}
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
        {gate.state === 'Approved' && <OutcomeSection workload={workload} />}
        {open && (
          <GateNotices
            workload={workload}
            gate={gate}
            steps={attempt.data?.nodes ?? []}
            warnings={facts?.warnings}
          />
        )}
        {!gate.problem && gate.proposalDigest && (
          <Await
            query={dossier}
            failed={t('gate.proposal.failed')}
            skeleton={160}
          >
            {loaded => (
              <ProposalSection
                confidence={loaded.confidence}
                confidenceBasis={loaded.confidenceBasis}
                summary={loaded.summary}
                actions={judged}
                draft={draft}
                isDraftKnown={me !== undefined}
                changes={changes}
                requested={requested?.byAction}
                isOpen={open}
                onSelect={mayDecide ? onSelect : undefined}
                onEvidence={() => evidence.current && jumpTo(evidence.current)}
              />
            )}
          </Await>
        )}
        <VerdictSection
          workload={workload}
          policy={gate.policy}
          actions={gate.problem ? [] : judged}
        />
        <Await
          query={artifacts}
          failed={t('gate.evidence.failed')}
          skeleton={240}
        >
          {files => (
            <EvidenceSection
              headingRef={evidence}
              workload={workload}
              confidence={facts?.confidence}
              confidenceBasis={facts?.confidenceBasis}
              attempt={attempt}
              artifacts={files}
              onMissing={onMissing}
            />
          )}
        </Await>
        <GateRules gate={gate} />
      </Grid>
      <Grid item xs={12} md={4}>
        <div className={classes.decision}>
          {refusal && (
            <Section title={t('gate.decide.title')} headingRef={heading}>
              <NotSaved error={refusal} />
            </Section>
          )}
          {name && !mayDecide && !decide.isPending && (
            <UnsentText
              name={name}
              questions={facts?.questions}
              given={last?.selection?.answers}
            />
          )}
          {(open || isDone) && (
            <Section title={t('gate.decide.title')} headingRef={heading}>
              {isDone ? (
                <DecisionResult
                  workload={workload}
                  gate={gate}
                  decision={decided.decision}
                />
              ) : (
                <>
                  {draftKey && <DraftNotice name={draftKey} />}
                  <LastApproval
                    gate={gate}
                    last={last}
                    isDifferent={
                      !isEqual(
                        selection,
                        selectionOf(draftOf(last?.selection, judged), allowed),
                      )
                    }
                  />
                  <DecisionForm
                    viewer={gate.viewer}
                    unseen={loading ? undefined : [...unseen]}
                    problem={gate.problem}
                    isRequest={isRequest(workload)}
                    actions={selected}
                    effect={
                      undecided.length > 0 && (
                        <SelectionEffect
                          proposed={undecided}
                          selected={selected}
                          changed={Object.keys(selection.edited ?? {}).length}
                        />
                      )
                    }
                    early={sayEarly(t, judged)}
                    questions={facts?.questions ?? []}
                    draft={draft}
                    isDraftPending={
                      !facts &&
                      draft.excluded.size +
                        draft.edited.size +
                        draft.answers.size >
                        0
                    }
                    onAnswer={onAnswer}
                    onComment={onComment}
                    selection={selection}
                    decide={decide}
                  />
                </>
              )}
              {mayGetOffer && <OfferedRule workload={workload} gate={gate} />}
              <RemindButton workload={workload} gate={gate} />
              {open && !(isDone && gate.viewer.mayDecide) && (
                <ShareDecision workload={workload} gate={gate} share={share} />
              )}
            </Section>
          )}
          {mayGetOffer && !isDone && (
            <OfferedRule workload={workload} gate={gate} needsCard />
          )}
          <Section title={t('gate.decisions.title')}>
            <GateTally gate={gate} />
            <div style={{ marginTop: 12 }}>
              <DecisionList
                decisions={gate.decisions}
                state={gate.state}
                proposal={
                  facts && { actions: [...judged], questions: facts.questions }
                }
              />
            </div>
            <SignedRecordButton workload={workload} gate={gate} />
          </Section>
        </div>
      </Grid>
    </Grid>
  );
};
