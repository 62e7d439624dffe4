import { createBackend } from '@backstage/backend-defaults';
import { rootHttpRouterServiceFactory } from '@backstage/backend-defaults/rootHttpRouter';
import { companyAuthModule } from './auth/companyAuthModule';
import { developmentAuthModule } from './auth/developmentAuthModule';
import { ownAddressOnly } from './auth/ownAddressOnly';
import { localDefinitionModule } from './catalog/localDefinitionModule';
import { docsModule } from './docs/docsModule';
import { serveMetrics } from './serveMetrics';
import { startupLock } from './startupLock';

serveMetrics();
const backend = createBackend();

backend.add(
  rootHttpRouterServiceFactory({
    configure(context) {
      ownAddressOnly(context);
      context.applyDefaults();
    },
  }),
);

backend.add(startupLock);
backend.add(import('@backstage/plugin-app-backend'));

backend.add(import('@backstage/plugin-auth-backend'));
backend.add(developmentAuthModule);
backend.add(companyAuthModule);

backend.add(import('@backstage/plugin-catalog-backend'));
backend.add(
  import('@backstage/plugin-catalog-backend-module-scaffolder-entity-model'),
);
backend.add(import('@backstage/plugin-catalog-backend-module-logs'));
backend.add(
  import('@agent-workloads/backstage-plugin-catalog-backend-module-agent-workloads'),
);

backend.add(localDefinitionModule);

backend.add(import('@backstage/plugin-techdocs-backend'));
backend.add(docsModule);

backend.add(import('@backstage/plugin-permission-backend'));
backend.add(
  import('@backstage/plugin-permission-backend-module-allow-all-policy'),
);

backend.add(import('@backstage/plugin-search-backend'));
backend.add(import('@backstage/plugin-search-backend-module-pg'));
backend.add(import('@backstage/plugin-search-backend-module-catalog'));
backend.add(import('@backstage/plugin-search-backend-module-techdocs'));
backend.add(
  import('@agent-workloads/backstage-plugin-search-backend-module-agent-workloads'),
);

backend.add(import('@backstage/plugin-scaffolder-backend'));
backend.add(import('@backstage/plugin-scaffolder-backend-module-github'));
backend.add(import('@backstage/plugin-scaffolder-backend-module-gitlab'));
backend.add(
  import('@agent-workloads/backstage-plugin-scaffolder-backend-module-agent-workloads'),
);
backend.add(import('@backstage/plugin-user-settings-backend'));
backend.add(import('@backstage/plugin-events-backend'));
backend.add(import('@backstage/plugin-signals-backend'));
backend.add(import('@backstage/plugin-notifications-backend'));
backend.add(import('@backstage/plugin-mcp-actions-backend'));

backend.add(
  import('@agent-workloads/backstage-plugin-agent-workloads-backend'),
);

// Otherwise the process would continue with only some of the plugins.
backend.start().catch(error => {
  console.error(error.message);
  process.exit(1);
});
