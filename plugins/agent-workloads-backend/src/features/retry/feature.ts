import type { RetryRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseWorkloadParams } from '../../core/api/rest/requestParams';
import type { CoreServices } from '../../core/wiring/createCoreServices';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { previewRetry, retryRun } from './retryRun';

const PATH = '/workloads/:cluster/:namespace/:name/retry';

/** Retries a launched run of a connected namespace from its failed steps. */
export function initRetry(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addRoutes((router, { read, mutate }) => {
    router.get(
      PATH,
      read((req, caller) =>
        previewRetry({ ...services, ...caller }, parseWorkloadParams(req)),
      ),
    );
    router.post(
      PATH,
      mutate(req => {
        const body: RetryRequest = req.body;
        return {
          eventId: 'workload-retry',
          meta: { attempt: body.attempt },
          act: caller =>
            retryRun(
              { ...services, ...caller },
              parseWorkloadParams(req),
              body,
            ),
          resultMeta: ({ changed }) => ({ changed }),
        };
      }),
    );
  });
}
