import { checkOwnersAndApprovers } from '../../../core/api/inventory/checkOwnersAndApprovers';
import type { WorkflowTemplate } from '../../../core/domain/argo/types';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { createTemplateLookup } from '../../../core/kube/templates';
import { findApproverTerms } from '../environments/listEnvironmentResponsibilities';
import type { ProvisioningServices } from '../services';

/** Says why a pipeline's approvers couldn't approve its runs, or why that is unknown. */
export async function findApproverShortage(
  { members, settings }: Pick<ProvisioningServices, 'members' | 'settings'>,
  pipeline: WorkflowTemplate,
  namespace: string,
  store: ClusterStore,
): Promise<string[]> {
  const lookup = createTemplateLookup(store, namespace);
  const terms = findApproverTerms(pipeline, settings, lookup);
  // Without approvers of its own, each launch names them.
  if (!terms?.approvers?.length) return [];
  const advice = 'Add approvers, or require fewer approvals';
  const lines = await checkOwnersAndApprovers(members, [
    { what: 'Approvers', terms, advice },
  ]);
  return lines.flatMap(({ healthy, unchecked, what, reason = '' }) => {
    if (healthy) return [];
    return unchecked ? `${what}: ${reason}` : reason;
  });
}
