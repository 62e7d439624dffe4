import type {
  ApprovalRules,
  GateTerms,
  LaunchPreview,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatWhoApproves } from '../gate/decision/TermsList';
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
    formatCount(t, terms.requiredApprovals ?? 1, approvers),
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
          approvals: formatCount(t, rule.requiredApprovals, rule.approvers),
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

/** When a pipeline's runs need approval before they start. With a preview, whether that launch does. */
export function formatStartApproval(
  t: Text,
  { startRules = [], hasOnlyStartGate }: PipelineView,
  preview?: LaunchPreview,
): string[] {
  if (preview?.startGate)
    return [
      t('launch.approval.startHeld'),
      ...formatWhoApproves(t, preview.startGate),
    ];
  if (preview) return hasOnlyStartGate ? [t('launch.approval.startFree')] : [];
  return startRules.map(({ reason, requiredApprovals, approvers }) => {
    const approvals = formatCount(t, requiredApprovals, approvers);
    return reason
      ? t('launch.approval.startIf', { reason, approvals })
      : t('launch.approval.startAlways', { approvals });
  });
}

function formatCount(t: Text, count: number, refs: string[]): string {
  return t('launch.approval.from', {
    count,
    from: refs.join(t('launch.terms.or')) || t('launch.terms.nobody'),
  });
}
