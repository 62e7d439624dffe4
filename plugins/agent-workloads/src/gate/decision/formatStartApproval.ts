import type {
  LaunchPreview,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../../shared/hooks/useText';
import { formatApprovalCount, formatWhoApproves } from './formatWhoApproves';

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
    const approvals = formatApprovalCount(t, requiredApprovals, approvers);
    return reason
      ? t('launch.approval.startIf', { reason, approvals })
      : t('launch.approval.startAlways', { approvals });
  });
}
