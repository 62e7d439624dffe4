import {
  getValidatedQuery,
  parseObjectRefParams,
} from '../../core/api/rest/requestParams';
import type { CoreServices } from '../../core/wiring/createCoreServices';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { getCronWorkflow, listCronWorkflows } from './queries';

/** Shows the Argo CronWorkflows of connected namespaces. It never changes one. */
export function initCronWorkflows(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addRoutes((router, { read }) => {
    router.get(
      '/cron-workflows',
      read((req, caller) =>
        listCronWorkflows({ ...services, ...caller }, getValidatedQuery(req)),
      ),
    );
    router.get(
      '/cron-workflows/:cluster/:namespace/:name',
      read((req, caller) =>
        getCronWorkflow({ ...services, ...caller }, parseObjectRefParams(req)),
      ),
    );
  });
}
