import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { WorkflowTemplate } from '../../argo/types';
import { readPipelineApproval } from '../../pipeline/floor';
import { applyApprovalFloor, type TermsSettings } from './terms';

/** The input of an earlier gate, with the terms for auto-approval at least as strict as today's floors. */
export function withCurrentFloors(
  input: PolicyInput,
  { approvalFloor }: Pick<TermsSettings, 'approvalFloor'>,
  template: WorkflowTemplate | undefined,
): PolicyInput {
  const { gate } = input;
  const { floor, unreadable } = readPipelineApproval(template);
  const { mode, threshold, opaPolicy } = applyApprovalFloor(
    applyApprovalFloor(gate.terms, approvalFloor),
    unreadable.length > 0 ? { mode: 'Manual' } : floor,
  );
  return {
    ...input,
    gate: { ...gate, terms: { ...gate.terms, mode, threshold, opaPolicy } },
  };
}
