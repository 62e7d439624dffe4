import type {
  PolicyInput,
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type {
  GateDecision,
  GatePolicyReport,
  GateTerms,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { IsolatedSteps } from '../pipeline/network/isolation';
import type { AutoApproval } from '../rules/teamRule';
import type { EvidenceCheck } from './evidence';
import { mergeDenials } from '../rules/actionVerdicts';
import { mayApprove } from './authors';
import { getCurrentApprovers, getClosingTime } from './deadlines';
import { describeErrorBlock } from '../rules/policyErrors';
import { listMissingApprovals } from './requirements';
import { getDecisionDigest } from './revision';
import {
  isSameEvidence,
  listCurrentApprovals,
  listNewlyFlagged,
} from './seenVerdicts';
import { POLICY_ACTOR } from '../actions/actionRecords';

/** The policy's result in this reconcile. A verdict in the status is only a report, and is never used as input. */
export type PolicyEvaluationResult =
  | {
      kind: 'verdict';
      report: GatePolicyReport;
      /** Why the policy denies the final selection. */
      deniedEdit?: string;
      /** The policy input and verdict, kept for trying out other policies later. */
      evaluation?: {
        input: PolicyInput;
        isolated?: IsolatedSteps;
        platform: PolicyVerdict;
        forPeople?: readonly PolicyReason[];
      };
      /** Ids of the actions to start now, while approvers decide on the others. */
      early?: readonly string[];
      /** The actions that need no person. */
      autoApprovals?: readonly AutoApproval[];
    }
  /** No valid answer. The report says `review` and why. */
  | { kind: 'failed'; report: GatePolicyReport };

type GateDeadlines = Pick<
  WorkloadGate,
  'terms' | 'deadline' | 'escalation' | 'extension'
>;

/** A gate with only the decisions whose seals are valid. */
export type GateWithDecisions = GateDeadlines &
  Pick<WorkloadGate, 'evidenceDigest' | 'revision' | 'policy'> & {
    decisions: readonly GateDecision[];
  };

/** A gate with everything that its evaluation depends on. */
export type GateWithEvidence = GateWithDecisions & {
  /** Whether the evidence is the same as when the gate opened. Otherwise nobody can approve it. */
  evidence: EvidenceCheck['kind'];
  /** True if the run has a target and proposes nothing for it. Its owner then has nothing to decide. */
  leavesTargetUnchanged?: boolean;
};

/** Whether a gate still waits, or how it must end. */
export type GateOutcome =
  | {
      kind: 'waiting';
      /** Users whose approval counts. */
      given: string[];
      /** What is still needed. Each fits into “waits for … and …”. */
      missing: string[];
      /** True if the gate waits past its deadline. */
      isOverdue: boolean;
    }
  | {
      kind: 'approved';
      by: string[];
      comment?: string;
      /** See `readSelection`. */
      selection?: string;
      /** The policy's verdicts on the actions, if it denied some of them. */
      actionVerdicts?: string;
    }
  | {
      kind: 'rejected';
      by: string[];
      comment: string;
      /** True if another attempt must follow. */
      sentBack?: true;
      /** The changes that the approver asks the agent for. */
      selection?: string;
    }
  | { kind: 'timedOut'; comment: string };

/** The reason code for when the policy engine returns no verdict. */
export const ENGINE_UNAVAILABLE_CODE = 'engine-unavailable';

/**
 * The only place that decides how a gate ends. Default deny: a missing verdict, a missing approver or a timeout never
 * approves a gate. Approvers can approve only the evidence that they saw. The API checked group membership before it
 * sealed their decisions.
 */
export function evaluateGate(
  gate: GateWithEvidence,
  verdict: PolicyEvaluationResult | undefined,
  now: Date,
): GateOutcome {
  const { veto, approvals: votes } = getEffectiveVotes(gate);
  if (veto)
    return {
      kind: 'rejected',
      by: [veto.by],
      comment: veto.comment ?? '',
      ...(veto.decision === 'sendBack' && { sentBack: true }),
      ...(veto.selection && { selection: veto.selection }),
    };
  const approvals = listCurrentApprovals(
    gate,
    votes,
    verdict?.report.actionVerdicts,
  );
  const approvedBy = approvals.map(vote => vote.by);
  const quorumReached = hasQuorum(gate.terms, approvals);
  const policyOutcome = toPolicyOutcome(gate, verdict);
  // Approvers decide only what the policy leaves open, so nothing runs without its verdict.
  const denial = describePolicyDenial(verdict);
  const isOpen = verdict?.kind === 'verdict' && denial === undefined;
  if (quorumReached && isOpen && gate.evidence === 'same') {
    const actionVerdicts = mergeDenials([
      verdict.report.actionVerdicts,
      ...approvals.map(vote => vote.actionVerdicts),
    ]);
    return {
      kind: 'approved',
      by: approvedBy,
      comment:
        approvals.flatMap(vote => vote.comment || []).join('\n') || undefined,
      selection: approvals[0]?.selection,
      ...(actionVerdicts && { actionVerdicts }),
    };
  }
  const late = isGateClosed(gate, now);
  // If it was approved in time, the gate waits for an unavailable S3 bucket or policy engine, up to the run's own
  // deadline.
  const undecided =
    !quorumReached ||
    gate.evidence === 'changed' ||
    gate.evidence === 'invalid' ||
    denial !== undefined;
  if (late && undecided)
    return {
      kind: 'timedOut',
      comment: describeTimeout(
        gate,
        listUnmetRequirements(gate, approvals, verdict),
      ),
    };
  if (
    policyOutcome &&
    (votes.length === 0 || policyOutcome.kind === 'rejected')
  )
    return policyOutcome;
  return {
    kind: 'waiting',
    given: approvedBy,
    missing: listUnmetRequirements(gate, approvals, verdict),
    isOverdue: now >= new Date((gate.extension ?? gate).deadline),
  };
}

/** True if a person's decision still counts. */
export function acceptsDecisions(
  gate: GateDeadlines & Pick<WorkloadGate, 'state'>,
  now: Date,
): boolean {
  return (
    gate.state === 'Waiting' &&
    gate.terms.mode !== 'Policy' &&
    !isGateClosed(gate, now)
  );
}

export function isGateClosed(gate: GateDeadlines, at: Date): boolean {
  const end = getClosingTime(gate);
  return end !== undefined && at >= end;
}

/** The votes that count at a gate. */
export interface EffectiveVotes {
  veto?: GateDecision;
  /** One for each person, all with the same selection. Only `listCurrentApprovals` count towards the quorum. */
  approvals: GateDecision[];
}

/** Every other decision ends the gate. */
const NON_VETO_DECISIONS: ReadonlyArray<GateDecision['decision']> = [
  'approve',
  'withdraw',
  'claim',
  'release',
];

/**
 * Returns the votes that were made in time, on this gate's evidence. Only approvals of the same selection count together.
 * So an approval of another selection cancels those before it. They stay cancelled if that approval is withdrawn. In Policy
 * mode, approvers have no vote.
 */
export function getEffectiveVotes(
  gate: GateWithDecisions | WorkloadGate,
): EffectiveVotes {
  if (gate.terms.mode === 'Policy') return { approvals: [] };
  const digest = getDecisionDigest(gate);
  const counted = (gate.decisions ?? []).filter(
    ({ decision, evidenceDigest, at }) =>
      (decision === 'approve'
        ? digest === evidenceDigest
        : isSameEvidence(digest, evidenceDigest)) &&
      !isGateClosed(gate, new Date(at)),
  );
  const veto = counted.find(
    ({ decision }) => !NON_VETO_DECISIONS.includes(decision),
  );
  const approvals = counted.filter(
    ({ decision, by }) => decision === 'approve' && mayApprove(gate.terms, by),
  );
  const selection = approvals.at(-1)?.selection;
  const since =
    approvals.findLastIndex(vote => vote.selection !== selection) + 1;
  const byPerson = new Map(
    approvals
      .slice(since)
      .filter(
        vote => !isWithdrawn(counted, vote) && !isRenewed(approvals, vote),
      )
      .reverse()
      .map(vote => [vote.by.toLowerCase(), vote]),
  );
  return { veto, approvals: [...byPerson.values()].reverse() };
}

/** The users and groups whose approval the gate still waits for. */
export function listPendingApprovers(gate: WorkloadGate): string[] {
  const { terms } = gate;
  const approvals = listCurrentApprovals(
    gate,
    getEffectiveVotes(gate).approvals,
  );
  const needed =
    terms.rules && listMissingGroups(terms, approvals).length === 0
      ? listMissingApprovals(terms, approvals).flatMap(({ from }) => from)
      : [];
  return withoutVoters(
    needed.length > 0 ? [...new Set(needed)] : getCurrentApprovers(gate),
    approvals,
  );
}

function withoutVoters(
  refs: readonly string[],
  votes: readonly GateDecision[],
): string[] {
  return refs.filter(
    ref => !votes.some(({ by }) => by.toLowerCase() === ref.toLowerCase()),
  );
}

function isWithdrawn(all: readonly GateDecision[], vote: GateDecision) {
  return all
    .slice(all.indexOf(vote))
    .some(
      ({ decision, by }) =>
        decision === 'withdraw' && by.toLowerCase() === vote.by.toLowerCase(),
    );
}

/** True if the same person approved again after more actions were flagged. */
function isRenewed(approvals: readonly GateDecision[], vote: GateDecision) {
  return approvals
    .slice(approvals.indexOf(vote))
    .some(
      ({ by, actionVerdicts }) =>
        by.toLowerCase() === vote.by.toLowerCase() &&
        listNewlyFlagged(vote.actionVerdicts, actionVerdicts).length > 0,
    );
}

export function hasQuorum(
  terms: GateTerms,
  approvals: readonly GateDecision[],
): boolean {
  return (
    listMissingApprovals(terms, approvals).length === 0 &&
    listMissingGroups(terms, approvals).length === 0
  );
}

/** Required groups that have not approved yet. */
export function listMissingGroups(
  { mustInclude = [] }: GateTerms,
  approvals: readonly GateDecision[],
): string[] {
  const present = new Set(approvals.flatMap(({ groups = [] }) => groups));
  return mustInclude.filter(group => !present.has(group));
}

function toPolicyOutcome(
  { terms, evidence, leavesTargetUnchanged }: GateWithEvidence,
  outcome: PolicyEvaluationResult | undefined,
): GateOutcome | undefined {
  if (
    (terms.mode === 'Manual' && !leavesTargetUnchanged) ||
    evidence !== 'same'
  )
    return undefined;
  if (outcome?.kind !== 'verdict') return undefined;
  const { verdict, reasons } = outcome.report;
  const comment = (reasons ?? []).map(reason => reason.message).join('; ');
  // The policy can deny what remains once the actions that already ran are removed.
  if (verdict === 'allow' && outcome.deniedEdit !== undefined) return undefined;
  if (verdict === 'allow')
    return { kind: 'approved', by: [POLICY_ACTOR], comment };
  if (verdict === 'deny')
    return { kind: 'rejected', by: [POLICY_ACTOR], comment };
  return undefined;
}

/** What is missing if the policy denies the proposal or the final selection. */
export function describePolicyDenial(
  outcome: PolicyEvaluationResult | undefined,
): string | undefined {
  if (outcome?.kind !== 'verdict') return undefined;
  const { report, deniedEdit } = outcome;
  return report.verdict === 'deny'
    ? `a rejection. ${describeDeniedProposal(report)}`
    : deniedEdit && `another selection. ${deniedEdit}`;
}

export function describeDeniedProposal({
  reasons = [],
}: Pick<GatePolicyReport, 'reasons'>): string {
  const why = reasons.map(({ message }) => message).join('; ');
  return `The policy denies this: ${why || 'no reason given'}`;
}

function describeTimeout(
  { evidence, ...gate }: GateWithEvidence,
  missing: readonly string[],
): string {
  const deadline = (gate.escalation ?? gate.extension ?? gate).deadline;
  if (evidence === 'changed')
    return `The evidence was changed after the gate opened, so no approval counted until ${deadline}`;
  return gate.decisions.some(({ decision }) => decision === 'approve')
    ? `At ${deadline}, the gate still needed ${missing.join(' and ')}`
    : `Nobody decided until ${deadline}`;
}

const EVIDENCE_REQUIREMENTS: Record<EvidenceCheck['kind'], string[]> = {
  same: [],
  changed: ['its evidence as it was when it opened'],
  invalid: ['a valid proposal'],
  unreadable: ['readable evidence'],
};

function listUnmetRequirements(
  { terms, evidence, escalation }: GateWithEvidence,
  approvals: readonly GateDecision[],
  verdict: PolicyEvaluationResult | undefined,
): string[] {
  const unanswered =
    verdict?.kind === 'failed' && evidence === 'same'
      ? [`an answer from the policy engine ${verdict.report.engine}`]
      : EVIDENCE_REQUIREMENTS[evidence];
  const denial = describePolicyDenial(verdict);
  if (denial !== undefined) return [denial];
  if (terms.mode === 'Policy')
    return [
      ...unanswered,
      describeErrorBlock(terms, verdict?.report) ?? 'the policy’s approval',
    ];
  const approvers = escalation
    ? getCurrentApprovers({ terms, escalation })
    : terms.approvers;
  const missing = listMissingApprovals({ ...terms, approvers }, approvals).map(
    item => ({ ...item, pending: withoutVoters(item.from, approvals) }),
  );
  return [
    ...unanswered,
    ...missing.map(({ count, from, pending }) => {
      const who = pending.length
        ? `from ${pending.join(', ')}`
        : `(nobody ${from.length ? 'else ' : ''}is named as approver)`;
      return `${count} ${count === 1 ? 'approval' : 'approvals'} ${who}`;
    }),
    ...listMissingGroups(terms, approvals)
      // A count already names a group that is its only approver.
      .filter(group => missing.every(({ pending }) => pending.join() !== group))
      .map(group => `an approval from ${group}`),
  ];
}
