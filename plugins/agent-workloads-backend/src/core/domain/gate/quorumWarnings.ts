import type { WorkflowTemplate } from '../argo/types';
import { getTargetParameter } from '../pipeline/target';
import { readPipelineApproval, type ApprovalFloor } from '../pipeline/floor';

/** Warns about terms that require several approvers, and still let the policy pass the gate alone. */
export function findQuorumWarning(
  {
    mode,
    requiredApprovals = 1,
    mustInclude = [],
  }: Pick<ApprovalFloor, 'mode' | 'requiredApprovals' | 'mustInclude'>,
  remedy = 'set the approval mode to Manual',
): string | undefined {
  if (mode === 'Manual' || (requiredApprovals < 2 && mustInclude.length < 2))
    return undefined;
  const required =
    requiredApprovals > 1
      ? `${requiredApprovals} approvals`
      : `Approvals from ${mustInclude.length} groups`;
  return `${required} are required, but the policy can auto-approve without asking anyone. To always require them, ${remedy}`;
}

/** A default mode doesn't protect a floor, because a launch can choose another one. */
export function findPipelineQuorumWarning(
  pipeline: WorkflowTemplate,
  configFloor: ApprovalFloor,
): string | undefined {
  const { floor, defaults } = readPipelineApproval(pipeline);
  const isAlwaysManual =
    configFloor.mode === 'Manual' ||
    floor.mode === 'Manual' ||
    getTargetParameter(pipeline) !== undefined;
  if (isAlwaysManual) return undefined;
  return (
    findQuorumWarning(floor, 'set "mode":"Manual" in the approval floor') ??
    findQuorumWarning(defaults, 'set "mode":"Manual" in the approval defaults')
  );
}
