import type { CronWorkflowSuspension } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseObjectRefParams } from '../../core/api/rest/requestParams';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import type { CronSuspensionServices } from './services';
import { setSuspension } from './setSuspension';

/** Lets the operators of a connected namespace suspend and resume its CronWorkflows. */
export function initCronSuspension(
  services: CronSuspensionServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addRoutes((router, { mutate }) =>
    router.put(
      '/cron-workflows/:cluster/:namespace/:name/suspension',
      mutate(req => {
        const { suspend }: CronWorkflowSuspension = req.body;
        return {
          eventId: suspend ? 'cron-workflow-suspend' : 'cron-workflow-resume',
          act: caller =>
            setSuspension(
              { ...services, ...caller },
              parseObjectRefParams(req),
              suspend,
            ),
          resultMeta: ({ changed }) => ({ changed }),
        };
      }),
    ),
  );
}
