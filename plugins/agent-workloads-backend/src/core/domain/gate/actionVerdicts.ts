import type { GatePolicyReport } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';

type Verdict = PolicyVerdict['verdict'];

/** Limit of the CRD's schema. */
export const MAX_REASONS = 8;

/** From lenient to strict. The resource has one letter for each action, so that 1,000 actions fit. */
const VERDICT_CODES = { allow: 'a', review: 'r', deny: 'd' } as const;
const STRICTNESS: readonly Verdict[] = ['allow', 'review', 'deny'];

type VerdictReport = Pick<
  GatePolicyReport,
  'verdict' | 'actionVerdicts' | 'actionReasons'
> & { reasons: PolicyReason[] };

/**
 * Combines the verdicts on a run and on its actions. Approvers decide unless the policy allows every action. If it
 * denies every action, nothing is left to decide.
 */
export function buildVerdictReport(
  actions: ReadonlyArray<{ id: string }>,
  policyVerdict: Pick<PolicyVerdict, 'verdict' | 'reasons' | 'actions'>,
): VerdictReport {
  const byActionId = new Map<
    string,
    { verdict: Verdict; reasons: PolicyReason[] }
  >();
  for (const entry of policyVerdict.actions ?? []) {
    const known = byActionId.get(entry.id);
    const explains =
      entry.verdict === known?.verdict && known.reasons.length === 0;
    if (!known || explains || isStricter(entry.verdict, known.verdict))
      byActionId.set(entry.id, entry);
  }
  const evaluated = actions.map(
    ({ id }) =>
      byActionId.get(id) ?? { verdict: policyVerdict.verdict, reasons: [] },
  );
  const verdict = computeRunVerdict(
    policyVerdict.verdict,
    evaluated.map(action => action.verdict),
  );
  // Reasons for an approval don't explain why a review is needed.
  const general =
    verdict === policyVerdict.verdict ? policyVerdict.reasons : [];
  const isAllowed = (action: { verdict: Verdict }) =>
    action.verdict === 'allow';
  const reasons = dedupeReasons([
    ...general,
    ...[
      ...evaluated.filter(action => !isAllowed(action)),
      ...evaluated.filter(isAllowed),
    ].flatMap(action => action.reasons.slice(0, 1)),
  ]).slice(0, MAX_REASONS);
  const texts = reasons.map(reason => JSON.stringify(reason));
  const encodeReasonIndex = ([reason]: PolicyReason[]) => {
    const index = reason ? texts.indexOf(JSON.stringify(reason)) : -1;
    return index === -1 ? '-' : String(index);
  };
  return {
    verdict,
    reasons,
    ...(evaluated.length > 0 && {
      actionVerdicts: evaluated
        .map(action => VERDICT_CODES[action.verdict])
        .join(''),
      actionReasons: evaluated
        .map(action => encodeReasonIndex(action.reasons))
        .join(''),
    }),
  };
}

/** The reasons of a verdict on a run and on its actions, one for each code. */
export function listVerdictReasons({
  reasons,
  actions = [],
}: Pick<PolicyVerdict, 'reasons' | 'actions'>): PolicyReason[] {
  const all = [...reasons, ...actions.flatMap(action => action.reasons)];
  return [...new Map(all.map(reason => [reason.code, reason])).values()];
}

/** The verdict on the action at this index of the proposal. */
export function getActionVerdict(
  verdicts: string | undefined,
  index: number,
): Verdict | undefined {
  return STRICTNESS.find(
    verdict => VERDICT_CODES[verdict] === verdicts?.[index],
  );
}

/** True if the action at this index of the proposal must not run. */
export function isDenied(verdicts: string | undefined, index: number): boolean {
  return verdicts?.[index] === VERDICT_CODES.deny;
}

/**
 * Merges the verdicts of several evaluations: an action that was denied once stays denied. Otherwise an action could
 * run that nobody expected. Undefined if nothing was denied.
 */
export function mergeDenials(
  verdicts: ReadonlyArray<string | undefined>,
): string | undefined {
  const [first, ...others] = verdicts.filter(text =>
    text?.includes(VERDICT_CODES.deny),
  );
  return first?.replace(/./g, (letter, index: number) =>
    others.some(text => isDenied(text, index)) ? VERDICT_CODES.deny : letter,
  );
}

function computeRunVerdict(run: Verdict, actions: readonly Verdict[]): Verdict {
  if (actions.length > 0 && actions.every(verdict => verdict === 'deny'))
    return 'deny';
  return run === 'allow' && actions.some(verdict => verdict !== 'allow')
    ? 'review'
    : run;
}

/** The strictest of these verdicts. */
export function getStrictestVerdict(verdicts: readonly Verdict[]): Verdict {
  return (
    [...STRICTNESS].reverse().find(verdict => verdicts.includes(verdict)) ??
    'review'
  );
}

function isStricter(verdict: Verdict, other: Verdict): boolean {
  return STRICTNESS.indexOf(verdict) > STRICTNESS.indexOf(other);
}

function dedupeReasons(reasons: readonly PolicyReason[]): PolicyReason[] {
  const byText = new Map(
    reasons.map(reason => [JSON.stringify(reason), reason]),
  );
  return [...byText.values()];
}
