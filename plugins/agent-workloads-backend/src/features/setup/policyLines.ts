import {
  POLICIES_CONFIGMAP,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { messageOf } from '../../core/domain/text';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { assertListed } from '../../core/kube/Clusters';
import { policyKeys } from '../../core/policy/findPolicy';
import { pipelinesGone } from '../../core/policy/LeftOverPolicies';

/** A policy without its pipeline limits nothing, and one that the portal can't read lets nothing pass. */
export async function policyLines(
  store: ClusterStore,
  limit: number,
): Promise<SetupLine[]> {
  const environments = store.environments.list().slice(0, limit);
  const lines = environments.map(async ({ metadata }): Promise<SetupLine[]> => {
    const { namespace = '' } = metadata;
    const readable = `The portal reads the policies of ${namespace}`;
    try {
      const policies = await store.readPolicies(namespace);
      // A pipeline that the portal can't read is not gone.
      assertListed(store, namespace);
      const files = pipelinesGone(store, namespace, policies).map(
        name => policyKeys(name).text,
      );
      return [
        ...Object.entries(policies.unreadable).map(([name, problem]) => ({
          what: readable,
          healthy: false,
          reason: `Nothing passes the gates of its pipeline: ${name}: ${problem}`,
        })),
        ...(files.length === 0
          ? []
          : [
              {
                what: `Each policy of ${namespace} has a pipeline`,
                healthy: false,
                reason: `The pipeline of ${files.join(
                  ', ',
                )} is gone, so this policy limits nothing. Move it on the page Policy of the new pipeline, or delete it from the ConfigMap ${POLICIES_CONFIGMAP}`,
              },
            ]),
      ];
    } catch (error) {
      return [{ what: readable, healthy: false, reason: messageOf(error) }];
    }
  });
  return (await Promise.all(lines)).flat();
}
