import type {
  GateView,
  PipelineRules,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../../shared/hooks/useText';
import type { EvaluatedAction } from '../proposal/proposal';

/** More titles are hard to read in one line. */
const MAX_NAMED = 3;

/** Says what the rule with these codes stopped at a gate. Undefined if it stopped nothing. */
export function formatStopped(
  t: Text,
  codes: readonly string[],
  policy: GateView['policy'],
  actions: readonly EvaluatedAction[],
): string | undefined {
  const judged = actions.filter(
    ({ reason }) => reason && codes.includes(reason.code),
  );
  const stopped = judged.filter(({ verdict }) => verdict !== 'allow');
  if (stopped.length > MAX_NAMED)
    return t('gate.stopped.many', { number: String(stopped.length) });
  if (stopped.length > 0) {
    const titles = stopped.map(({ title }) => `“${title}”`).join(', ');
    return t('gate.stopped.named', { titles });
  }
  // A reason can also say why actions are allowed.
  if (judged.length > 0 || !policy || policy.verdict === 'allow')
    return undefined;
  return policy.reasons.some(({ code }) => codes.includes(code))
    ? t('gate.stopped.gate')
    : undefined;
}

/** The backend describes a rule without a title by the gates that have ended. This adds the words of an open one. */
export function withGateReasons(
  loaded: PipelineRules,
  policy: GateView['policy'],
): PipelineRules {
  const rules = loaded.rules.map(rule => {
    const reason = policy?.reasons.find(({ code }) =>
      rule.codes.includes(code),
    );
    return rule.title
      ? rule
      : { ...rule, message: reason?.message ?? rule.message };
  });
  return { ...loaded, rules };
}
