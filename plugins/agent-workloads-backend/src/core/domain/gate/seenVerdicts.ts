import type {
  GateDecision,
  GatePolicyReport,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../digest';
import { getActionVerdict, mergeDenials } from '../rules/actionVerdicts';
import { getDecisionDigest } from './revision';

/*
 * Approvers don't review the actions that a gate shows as allowed. But such an action can need approval later, for
 * example because another gate has used up a daily limit. So an approval counts only for the verdicts that it saw.
 */

type JudgedGate = Pick<WorkloadGate, 'terms' | 'policy'>;
type ShownGate = JudgedGate &
  Pick<WorkloadGate, 'state' | 'evidenceDigest' | 'revision'>;

/** How many characters at the end of a shown digest can stand for the verdicts or a revision. */
const VERDICT_DIGITS = 16;

/** Indexes of the actions that were allowed, and need approval now. */
export function listNewlyFlagged(
  seen: string | undefined,
  current: string | undefined,
): number[] {
  return [...(seen ?? '')].flatMap((_, index) =>
    getActionVerdict(seen, index) === 'allow' &&
    getActionVerdict(current, index) === 'review'
      ? [index]
      : [],
  );
}

/** The approvals that don't count under these verdicts. In Manual mode, people review every action anyway. */
export function listOutdatedApprovals(
  gate: JudgedGate,
  approvals: readonly GateDecision[],
  verdicts = gate.policy?.actionVerdicts,
): GateDecision[] {
  if (gate.terms.mode === 'Manual') return [];
  return approvals.filter(
    ({ actionVerdicts }) =>
      listNewlyFlagged(actionVerdicts, verdicts).length > 0,
  );
}

/** The approvals that count under these verdicts. */
export function listCurrentApprovals(
  gate: JudgedGate,
  approvals: readonly GateDecision[],
  verdicts?: string,
): GateDecision[] {
  const outdated = listOutdatedApprovals(gate, approvals, verdicts);
  return approvals.filter(vote => !outdated.includes(vote));
}

/** The verdicts to seal into a decision. While the policy is unavailable, a page may still show earlier ones. */
export function getSeenVerdicts({
  terms,
  policy,
}: JudgedGate): string | undefined {
  const seen = policy?.actionVerdicts ?? policy?.allowedBefore;
  return terms.mode === 'Manual' ? mergeDenials([seen]) : seen;
}

/** Adds the actions that the gate has shown as allowed, unless the new report still allows them all. */
export function withAllowedBefore(
  { terms, policy }: JudgedGate,
  report: GatePolicyReport,
): GatePolicyReport {
  if (terms.mode !== 'PolicyThenManual' || !policy) return report;
  const shown = [policy.actionVerdicts, policy.allowedBefore];
  const codes = [...(shown.find(Boolean) ?? '')].map((_, index) =>
    getActionVerdict(report.actionVerdicts, index) !== 'allow' &&
    shown.some(verdicts => getActionVerdict(verdicts, index) === 'allow')
      ? 'a'
      : 'r',
  );
  return codes.includes('a')
    ? { ...report, allowedBefore: codes.join('') }
    : report;
}

/**
 * The digest that the API shows, and that an approval must send back. Like an ETag, it changes when an allowed action
 * is flagged, which also protects clients that know nothing about verdicts.
 */
export function getShownDigest(gate: ShownGate): string {
  const { state, evidenceDigest, policy } = gate;
  if (state !== 'Waiting') return evidenceDigest;
  const flagged = listNewlyFlagged(
    policy?.allowedBefore,
    policy?.actionVerdicts,
  );
  const digest = getDecisionDigest(gate);
  return flagged.length === 0 ? digest : varyDigest(digest, flagged);
}

/** Replaces the end of a digest, which only an approval must match. */
export function varyDigest(digest: string, variant: unknown): string {
  return (
    digest.slice(0, -VERDICT_DIGITS) +
    computeDigest(variant).slice(-VERDICT_DIGITS)
  );
}

/** True if both digests name the same evidence, whatever verdicts or revision were shown with it. */
export function isSameEvidence(
  digest: string,
  other: string | undefined,
): boolean {
  return digest.slice(0, -VERDICT_DIGITS) === other?.slice(0, -VERDICT_DIGITS);
}
