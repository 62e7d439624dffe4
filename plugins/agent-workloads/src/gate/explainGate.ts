import {
  type GateView,
  type WorkloadDetail,
  PHRASES,
  SPOT_CHECK_REASON_CODE,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../shared/hooks/useText';
import { isPolicyError, POLICY_ERROR } from './policyErrors';
import { type EvaluatedAction, isEarly } from './proposal/proposal';

type Reason = NonNullable<EvaluatedAction['reason']>;

/** These only say why something was not auto-approved. At a manual gate, nothing ever is. */
const AUTO_APPROVAL_CODES =
  /^(team-.*|(action-)?confidence-.*|threshold-unknown|destructive-action|needs-person|question|sent-back|policy-updated|objected|not-isolated)$/;

/** Translation keys for reason codes, used if all flagged actions have the same code. */
const ACTION_REASON_KEYS = {
  objected: 'objected',
  'team-limit': 'limit',
} as const;

/** Translation keys for reason codes that apply to the whole gate. */
const GATE_REASON_KEYS = {
  'engine-unavailable': 'unavailable',
  'needs-person': 'permissions',
  question: 'question',
  'sent-back': 'sentBack',
} as const;

export const isSpotCheck = (policy: GateView['policy']): boolean =>
  policy?.reasons.some(({ code }) => code === SPOT_CHECK_REASON_CODE) ?? false;

/** The policy's reasons. At a manual gate, those for or against an auto-approval are left out. */
export function listRelevantReasons({
  terms,
  policy,
}: Pick<GateView, 'terms' | 'policy'>): NonNullable<
  GateView['policy']
>['reasons'] {
  const { reasons = [], verdict } = policy ?? {};
  if (terms.mode !== 'Manual' || verdict === 'deny') return reasons;
  return verdict === 'allow'
    ? []
    : reasons.filter(
        ({ code }) =>
          !AUTO_APPROVAL_CODES.test(code) && code !== 'destructive-unknown',
      );
}

/** The reason that belongs beside an action: why it is denied, or why it needs a look now. */
export function getActionReason(
  t: Text,
  gate: Pick<GateView, 'state'> & Pick<GateView['terms'], 'mode'>,
  { verdict, reason }: EvaluatedAction,
): Reason | undefined {
  if (verdict === 'deny') return reason;
  if (!reason || verdict === 'allow' || gate.state !== 'Waiting')
    return undefined;
  if (reason.code === SPOT_CHECK_REASON_CODE) return undefined;
  if (gate.mode !== 'Manual') return reason;
  // Its message goes on about a threshold that does not apply here.
  if (reason.code === 'destructive-unknown')
    return { code: reason.code, message: t('gate.actions.maybeDestructive') };
  return AUTO_APPROVAL_CODES.test(reason.code) ? undefined : reason;
}

/** One sentence on why a gate waits, and the policy's other objections that no action shows. */
export function explainGate(
  t: Text,
  { terms, policy }: Pick<GateView, 'terms' | 'policy'>,
  actions: readonly EvaluatedAction[],
  usage?: WorkloadDetail['usage'],
): { sentence: string; objections: string[] } {
  const actionMessages = new Set(actions.map(({ reason }) => reason?.message));
  const reasons = (policy?.verdict === 'allow' ? [] : (policy?.reasons ?? []))
    .filter(({ message }) => !actionMessages.has(message))
    // Two rules can have the same words.
    .filter(
      ({ message }, index, all) =>
        index === all.findIndex(other => other.message === message),
    )
    // These have a notice of their own.
    .filter(reason => !isPolicyError(reason))
    // The decision card shows this one.
    .filter(({ code }) => code !== 'proposal-invalid');
  const explain = (sentence: string, rest = reasons) => ({
    sentence,
    objections: rest.map(({ message }) => message),
  });

  if (policy?.verdict === 'deny') return explain(t('gate.reason.denied'));
  if (isSpotCheck(policy))
    return explain(
      t('gate.reason.spotCheck'),
      reasons.filter(({ code }) => code !== SPOT_CHECK_REASON_CODE),
    );
  if (terms.mode === 'Policy') return explain(t('gate.why.policy-only'));
  // The policy goes by what the steps can reach, and not by what they did.
  const hasNoModelRun = usage?.calls === 0 && !usage.isLowerBound;
  if (terms.mode === 'Manual')
    return explain(
      t('gate.reason.manual'),
      reasons.filter(
        ({ code }) =>
          !AUTO_APPROVAL_CODES.test(code) &&
          !(hasNoModelRun && code === 'model-reads-internet'),
      ),
    );
  if (!policy) return explain(t('gate.reason.pending'));

  const flagged = actions.filter(
    action => action.verdict === 'review' && !isEarly(action),
  );
  const count = flagged.length;
  const allowed = actions.filter(({ verdict }) => verdict === 'allow').length;
  // The page shows a question, feedback and permissions where they belong.
  const rest = reasons.filter(
    ({ code }) => !Object.hasOwn(GATE_REASON_KEYS, code),
  );
  if (reasons.some(({ code }) => code === 'engine-unavailable'))
    return explain(t('gate.reason.unavailable'), rest);
  if (policy.reasons.some(({ code }) => code === POLICY_ERROR))
    return explain(t('gate.reason.policyError'), rest);
  for (const [code, text] of Object.entries(ACTION_REASON_KEYS)) {
    if (count > 0 && flagged.every(({ reason }) => reason?.code === code))
      return explain(t(`gate.reason.${text}`, { count }), rest);
  }
  if (count > 0 && allowed > 0)
    return explain(
      t('gate.reason.some', {
        allowed: String(allowed),
        flagged: String(count),
        all: String(actions.length),
      }),
      rest,
    );
  for (const [code, text] of Object.entries(GATE_REASON_KEYS)) {
    if (reasons.some(reason => reason.code === code))
      return explain(t(`gate.reason.${text}`), rest);
  }
  // The first reason is the pipeline's, if it has one. A reason of the platform must not stand above it.
  const [first] = policy.reasons;
  if (first && rest.length > 0)
    return explain(
      first.message.startsWith(PHRASES.needsApproval)
        ? first.message
        : t('gate.reason.needed', { why: first.message }),
      rest.filter(({ message }) => message !== first.message),
    );
  return explain(
    count > 0 ? t('gate.reason.all', { count }) : t('gate.reason.other'),
  );
}
