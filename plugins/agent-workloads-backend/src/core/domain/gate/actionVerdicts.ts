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
 * Joins the verdicts on a run and on its actions. People decide if the policy does not allow every action. If it denies
 * every action, nothing is left to decide.
 */
export function buildVerdictReport(
  actions: ReadonlyArray<{ id: string }>,
  said: Pick<PolicyVerdict, 'verdict' | 'reasons' | 'actions'>,
): VerdictReport {
  const own = new Map<string, { verdict: Verdict; reasons: PolicyReason[] }>();
  for (const one of said.actions ?? []) {
    const known = own.get(one.id);
    const explains =
      one.verdict === known?.verdict && known.reasons.length === 0;
    if (!known || explains || isStricter(one.verdict, known.verdict))
      own.set(one.id, one);
  }
  const judged = actions.map(
    ({ id }) => own.get(id) ?? { verdict: said.verdict, reasons: [] },
  );
  const verdict = computeRunVerdict(
    said.verdict,
    judged.map(one => one.verdict),
  );
  // What speaks for an approval does not explain why people must decide.
  const general = verdict === said.verdict ? said.reasons : [];
  const isAllowed = (one: { verdict: Verdict }) => one.verdict === 'allow';
  const reasons = dedupeReasons([
    ...general,
    ...[
      ...judged.filter(one => !isAllowed(one)),
      ...judged.filter(isAllowed),
    ].flatMap(one => one.reasons.slice(0, 1)),
  ]).slice(0, MAX_REASONS);
  const texts = reasons.map(reason => JSON.stringify(reason));
  const placeOf = ([reason]: PolicyReason[]) => {
    const place = reason ? texts.indexOf(JSON.stringify(reason)) : -1;
    return place === -1 ? '-' : String(place);
  };
  return {
    verdict,
    reasons,
    ...(judged.length > 0 && {
      actionVerdicts: judged.map(one => VERDICT_CODES[one.verdict]).join(''),
      actionReasons: judged.map(one => placeOf(one.reasons)).join(''),
    }),
  };
}

/** The reasons of a verdict on a run and on its actions, one for each code. */
export function listVerdictReasons({
  reasons,
  actions = [],
}: Pick<PolicyVerdict, 'reasons' | 'actions'>): PolicyReason[] {
  const all = [...reasons, ...actions.flatMap(one => one.reasons)];
  return [...new Map(all.map(reason => [reason.code, reason])).values()];
}

/** The verdict on the action at this place of the proposal. */
export function getActionVerdict(
  verdicts: string | undefined,
  place: number,
): Verdict | undefined {
  return STRICTNESS.find(one => VERDICT_CODES[one] === verdicts?.[place]);
}

/** True if the action at this place of the proposal must not run. */
export function isDenied(verdicts: string | undefined, place: number): boolean {
  return verdicts?.[place] === VERDICT_CODES.deny;
}

/**
 * Joins the verdicts of several times: an action that was denied once stays denied. Otherwise an action could run that
 * nobody expected. Undefined if nothing was denied.
 */
export function mergeDenials(
  verdicts: ReadonlyArray<string | undefined>,
): string | undefined {
  const [first, ...others] = verdicts.filter(text =>
    text?.includes(VERDICT_CODES.deny),
  );
  return first?.replace(/./g, (letter, place: number) =>
    others.some(text => isDenied(text, place)) ? VERDICT_CODES.deny : letter,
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
    [...STRICTNESS].reverse().find(one => verdicts.includes(one)) ?? 'review'
  );
}

function isStricter(one: Verdict, other: Verdict): boolean {
  return STRICTNESS.indexOf(one) > STRICTNESS.indexOf(other);
}

function dedupeReasons(reasons: readonly PolicyReason[]): PolicyReason[] {
  const byText = new Map(
    reasons.map(reason => [JSON.stringify(reason), reason]),
  );
  return [...byText.values()];
}
