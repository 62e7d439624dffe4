import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listPoliciesByPipeline } from '../../core/policy/findPolicy';
import type { CoreServices } from '../../core/wiring/createCoreServices';

type PolicyUpgrade = CoreServices['policyUpgrade'];

/** Lists the unchanged policies from before OPA that use a function which differs for some values. */
export async function checkPolicyDifferences(
  policyUpgrade: Pick<PolicyUpgrade, 'listDifferences'>,
  store: ClusterStore,
  namespace: string,
  files: Record<string, string>,
): Promise<SetupLine[]> {
  const lines: SetupLine[] = [];
  for (const [pipeline, text] of listPoliciesByPipeline(files)) {
    const differences = await policyUpgrade.listDifferences(
      store,
      { namespace, pipeline },
      text,
    );
    lines.push(
      ...toWarning(`The policy of ${pipeline} in ${namespace}`, differences),
    );
  }
  return lines;
}

/** The same for `policy.file`. */
export async function checkPlatformDifferences(
  policyUpgrade: PolicyUpgrade,
): Promise<SetupLine[]> {
  // The line about the engine reports a file that can't be read.
  const differences = await policyUpgrade
    .listPlatformDifferences()
    .catch(() => []);
  return toWarning('The platform policy', differences);
}

function toWarning(policy: string, differences: string[]): SetupLine[] {
  if (differences.length === 0) return [];
  return [
    {
      what: `${policy} predates the OPA engine, and may miss a denial for some values`,
      healthy: true,
      warning: true,
      reason: `In OPA, ${differences.join(
        '; ',
      )}. Check these lines. Any change to the policy ends this warning`,
    },
  ];
}
