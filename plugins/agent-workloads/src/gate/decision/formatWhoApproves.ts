import type {
  ApprovalRules,
  GateView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../../shared/hooks/useText';
import { formatRule } from './formatRule';

export type Terms = ApprovalRules | GateView['terms'];

/** Who must approve, as sentences. */
export function* formatWhoApproves(t: Text, terms: Terms): Generator<string> {
  const {
    mode,
    requiredApprovals: count,
    approvers = [],
    mustInclude = [],
  } = terms;
  if (mode === 'Policy') {
    yield t('launch.terms.policyOnly');
    return;
  }
  const rules = ('rules' in terms && terms.rules) || [];
  // Beside such a rule, the quorum would suggest that other approvers are enough.
  const isMetByRule = rules.some(
    rule =>
      rule.requiredApprovals >= (count ?? 1) &&
      rule.approvers.every(ref => approvers.includes(ref)),
  );
  if (count !== undefined && !isMetByRule)
    yield t('launch.terms.needs', {
      count,
      from: approvers.join(t('launch.terms.or')) || t('launch.terms.nobody'),
    });
  for (const rule of rules) yield formatRule(t, rule);
  if (mustInclude.length > 0)
    yield t('launch.terms.mustInclude', {
      count: mustInclude.length,
      groups: mustInclude.join(', '),
    });
}

export function formatApprovalCount(
  t: Text,
  count: number,
  refs: string[],
): string {
  return t('launch.approval.from', {
    count,
    from: refs.join(t('launch.terms.or')) || t('launch.terms.nobody'),
  });
}
