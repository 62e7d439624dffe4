import type { GatePolicyReport } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  ActionVerdict,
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

/** Stands for reasons that did not fit into a verdict, and are therefore unknown. */
export const MORE_REASONS_CODE = 'more';

/**
 * Combines the verdicts on a run and on its actions. Approvers decide unless the policy allows every action. If it
 * denies every action, nothing is left to decide. Reports every distinct reason, and those in `leading` first. Errors
 * always get a place, whatever the verdict.
 */
export function buildVerdictReport(
  actions: ReadonlyArray<{ id: string }>,
  policyVerdict: Pick<
    PolicyVerdict,
    'verdict' | 'reasons' | 'actions' | 'errors'
  >,
  leading: readonly PolicyReason[] = [],
): VerdictReport {
  const ranks = new Map(
    dedupeReasons(leading).map((reason, rank) => [
      JSON.stringify(reason),
      rank,
    ]),
  );
  const getRank = (reason: PolicyReason) =>
    ranks.get(JSON.stringify(reason)) ?? ranks.size;
  const sort = (reasons: readonly PolicyReason[]) =>
    dedupeReasons(reasons).sort((a, b) => getRank(a) - getRank(b));
  const byActionId = new Map<string, Omit<ActionVerdict, 'id'>>();
  for (const { id, verdict, reasons } of policyVerdict.actions ?? []) {
    const known = byActionId.get(id) ?? { verdict, reasons: [] };
    if (isStricter(known.verdict, verdict)) continue;
    const others = known.verdict === verdict ? known.reasons : [];
    byActionId.set(id, { verdict, reasons: sort([...others, ...reasons]) });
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
  const listReasons = (isAllowed: boolean) =>
    evaluated
      .filter(action => (action.verdict === 'allow') === isAllowed)
      .flatMap(action => action.reasons);
  const errors = (policyVerdict.errors ?? []).filter(
    error => !general.some(({ message }) => message === error.message),
  );
  const room = MAX_REASONS - errors.length;
  const reasons = dedupeReasons([
    ...limitReasons(sort([...general, ...listReasons(false)]), room),
    ...listReasons(true),
  ])
    .slice(0, room)
    .concat(errors);
  const texts = reasons.map(reason => JSON.stringify(reason));
  const encodeReasonIndex = (own: PolicyReason[]) =>
    own
      .map(reason => texts.indexOf(JSON.stringify(reason)))
      .find(index => index !== -1) ?? '-';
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

/** Keeps as many reasons as the resource has room for. The last one says how many are left out. */
export function limitReasons(
  reasons: PolicyReason[],
  room = MAX_REASONS,
): PolicyReason[] {
  if (reasons.length <= room) return reasons;
  const kept = reasons.slice(0, room - 1);
  const omitted = reasons.slice(kept.length);
  // A policy's own list may have been cut already.
  const isCut = omitted.some(({ code }) => code === MORE_REASONS_CODE);
  const message = isCut
    ? 'And more reasons.'
    : `And ${omitted.length} more reasons.`;
  return [...kept, { code: MORE_REASONS_CODE, message }];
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
