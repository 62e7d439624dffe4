import { stringifyError } from '@backstage/errors';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { createControllerService } from '../../core/runtime/createControllerService';
import type { Service } from '../../core/runtime/Service';
import type { PolicyServices } from './services';

/** Records the policies from before OPA at the first start after the upgrade, and retries until it has them all. */
export function createPolicyScanner(
  { clock, logger, policyHolds }: PolicyServices,
  store: ClusterStore,
): Service {
  return createControllerService(
    {
      clock,
      concurrency: 1,
      timeoutMs: 3_600_000,
      async reconcile(key) {
        if (key === 'platform') await policyHolds.scanPlatform();
        else await policyHolds.scanCluster(store);
        return {};
      },
      onError: (_key, error) =>
        logger.warn('Failed to look for policies that predate OPA', {
          cluster: store.name,
          error: stringifyError(error),
        }),
    },
    enqueue => {
      ['platform', 'pipelines'].forEach(key => enqueue(key));
      return [];
    },
  );
}
