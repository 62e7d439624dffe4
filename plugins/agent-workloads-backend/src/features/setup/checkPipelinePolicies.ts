import {
  POLICIES_CONFIGMAP,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getErrorMessage } from '../../core/domain/text';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import {
  getPolicyFileNames,
  listPoliciesByPipeline,
} from '../../core/policy/findPolicy';
import { listMissingPipelines } from '../../core/policy/OrphanedPolicies';
import type { PolicyHolds } from '../../core/policy/PolicyHolds';

/** Finds policies without a pipeline, which restrict nothing, unreadable ones, which block every gate, and held ones. */
export async function checkPipelinePolicies(
  store: ClusterStore,
  limit: number,
  policyHolds: Pick<PolicyHolds, 'isHeld'>,
): Promise<SetupLine[]> {
  const environments = store.environments.list().slice(0, limit);
  const lines = environments.map(async ({ metadata }): Promise<SetupLine[]> => {
    const { namespace = '' } = metadata;
    const readable = `The backend can read the policies of ${namespace}`;
    try {
      const policies = await store.readPolicies(namespace);
      // A pipeline that the backend can't read must not be reported as deleted.
      requireNamespace(store, namespace, 'read');
      const missing = listMissingPipelines(store, namespace, policies);
      const files = missing.map(name => getPolicyFileNames(name).text);
      const held: string[] = [];
      for (const [pipeline, text] of listPoliciesByPipeline(policies.files))
        if (
          !missing.includes(pipeline) &&
          (await policyHolds.isHeld(store, { namespace, pipeline }, text))
        )
          held.push(pipeline);
      return [
        ...Object.entries(policies.unreadable).map(([name, problem]) => ({
          what: readable,
          healthy: false,
          reason: `No gate of its pipeline can be approved: ${name}: ${problem}`,
        })),
        ...(files.length === 0
          ? []
          : [
              {
                what: `Each policy of ${namespace} has a pipeline`,
                healthy: false,
                reason: `The pipeline of ${files.join(
                  ', ',
                )} is gone, so this policy limits nothing. Move it on the new pipeline's Policy page, or delete it from the ConfigMap ${POLICIES_CONFIGMAP}`,
              },
            ]),
        ...held.map(pipeline => ({
          what: `The policy of ${pipeline} in ${namespace} can auto-approve`,
          healthy: false,
          reason:
            "It predates the OPA engine, which may allow what it used to deny. An administrator must check it on the pipeline's Policy tab, then save or confirm it",
        })),
      ];
    } catch (error) {
      return [
        { what: readable, healthy: false, reason: getErrorMessage(error) },
      ];
    }
  });
  return (await Promise.all(lines)).flat();
}
