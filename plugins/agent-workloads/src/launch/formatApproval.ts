import type {
  ApprovalRules,
  GateTerms,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatApprovalCount } from '../gate/decision/formatWhoApproves';
import type { Text } from '../shared/hooks/useText';

/** One line on who will approve a run. */
export function formatApproval(
  t: Text,
  terms: ApprovalRules & Pick<GateTerms, 'rules'>,
  /** Undefined if only the run will show how many gates it has. */
  gateCount: number | undefined,
): string {
  const { mode, approvers = [], mustInclude = [] } = terms;
  if (gateCount === 0) return t('launch.approval.none');
  if (mode === 'Policy') return t('launch.approval.policy');
  const approvals = [
    formatApprovalCount(t, terms.requiredApprovals ?? 1, approvers),
    mustInclude.length > 0 &&
      // A component's owner is both the only approver and the required group.
      !(approvers.length === 1 && mustInclude.join() === approvers[0]) &&
      t('launch.approval.including', {
        groups: mustInclude.join(t('launch.terms.and')),
      }),
    (gateCount ?? 0) > 1 &&
      t('launch.approval.gates', { gates: String(gateCount) }),
  ]
    .filter(Boolean)
    .join(' ');
  if (terms.rules)
    return [
      ...terms.rules.map(rule =>
        t('launch.approval.ruledGate', {
          reason: rule.reason,
          approvals: formatApprovalCount(
            t,
            rule.requiredApprovals,
            rule.approvers,
          ),
        }),
      ),
      t('launch.approval.otherGate', { approvals }),
    ].join(' ');
  if (gateCount === undefined)
    return t('launch.approval.anyGate', { approvals });
  return t(`launch.approval.${mode === 'Manual' ? 'always' : 'unlessAuto'}`, {
    approvals,
  });
}
