import { parseRegoRules } from '../../core/domain/rules/parseRegoRules';
import { TEAM_RULES_ENTRYPOINT } from '../../core/domain/rules/teamRule';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import {
  getPolicyFileNames,
  readPolicy,
  type PipelineKey,
} from '../../core/policy/findPolicy';
import { retryOnConflict } from '../../core/runtime/retryOnConflict';
import type { PolicyServices } from './services';
import { getPolicyDraft } from './authorizePipelineRead';
import { removeTeamRule } from './domain/editRules';
import { deleteRuleRequests } from './ruleRequests';

const MAX_TRIES = 20;

/** Ends the trust that a pipeline has earned. Apart from its team rules, its policy can only make verdicts stricter. */
export async function revokeAutoApprovals(
  services: Pick<PolicyServices, 'db' | 'gateEvaluations' | 'policyChanges'>,
  { name: cluster, clusterUid }: ClusterStore,
  key: PipelineKey,
): Promise<void> {
  await deleteRuleRequests(services, {
    cluster,
    namespace: key.namespace,
    name: key.pipeline,
  });
  await services.policyChanges.deactivateRules(clusterUid, key);
  await services.gateEvaluations.forgetApprovedSteps(clusterUid, key);
}

/**
 * Deletes the team rules from a policy's text, where the next save would activate them again. Leaves the text alone if
 * that could affect a denial.
 */
export async function deleteTeamRules(
  { policyHolds }: Pick<PolicyServices, 'policyHolds'>,
  store: ClusterStore,
  key: PipelineKey,
): Promise<void> {
  const names = getPolicyFileNames(key.pipeline);
  await retryOnConflict(MAX_TRIES, async () => {
    const { policies, found } = await readPolicy(store, key);
    const before = getPolicyDraft(policies.files, { name: key.pipeline });
    const { text, tests } = parseRegoRules(before.text)
      .flatMap(({ teamRule }) => teamRule ?? [])
      .reduce(removeTeamRule, before);
    const isSafe =
      found &&
      'text' in found &&
      text !== before.text &&
      !text.includes(TEAM_RULES_ENTRYPOINT) &&
      // Its hold could end with the change, if its pipeline comes back under another name.
      !(await policyHolds.isHeld(store, key, found.text));
    const files = { [names.text]: text, [names.tests]: tests || null };
    return async () => {
      if (isSafe)
        await store.changePolicies(key.namespace, files, policies.version);
    };
  });
}
