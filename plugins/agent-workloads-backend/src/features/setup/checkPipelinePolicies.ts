import {
  POLICIES_CONFIGMAP,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getErrorMessage } from '../../core/domain/text';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import { getPolicyFileNames } from '../../core/policy/findPolicy';
import { listMissingPipelines } from '../../core/policy/OrphanedPolicies';
import type { CoreServices } from '../../core/wiring/createCoreServices';
import { checkPolicyDifferences } from './checkPolicyDifferences';

/** Finds policies without a pipeline, which restrict nothing, and unreadable policies, which block every gate. */
export async function checkPipelinePolicies(
  store: ClusterStore,
  limit: number,
  policyUpgrade: Pick<CoreServices['policyUpgrade'], 'listDifferences'>,
): Promise<SetupLine[]> {
  const environments = store.environments.list().slice(0, limit);
  const lines = environments.map(async ({ metadata }): Promise<SetupLine[]> => {
    const { namespace = '' } = metadata;
    const readable = `The backend can read the policies of ${namespace}`;
    try {
      const policies = await store.readPolicies(namespace);
      // A pipeline that the backend can't read must not be reported as deleted.
      requireNamespace(store, namespace, 'read');
      const files = listMissingPipelines(store, namespace, policies).map(
        name => getPolicyFileNames(name).text,
      );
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
        ...(await checkPolicyDifferences(
          policyUpgrade,
          store,
          namespace,
          policies.files,
        )),
      ];
    } catch (error) {
      return [
        { what: readable, healthy: false, reason: getErrorMessage(error) },
      ];
    }
  });
  return (await Promise.all(lines)).flat();
}
