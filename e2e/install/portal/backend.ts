import { createBackend } from '@backstage/backend-defaults';

const backend = createBackend();

backend.add(import('@backstage/plugin-catalog-backend'));
backend.add(import('@backstage/plugin-scaffolder-backend'));
backend.add(import('@backstage/plugin-search-backend'));

backend.add(
  import('@agent-workloads/backstage-plugin-agent-workloads-backend'),
);
backend.add(
  import('@agent-workloads/backstage-plugin-catalog-backend-module-agent-workloads'),
);
backend.add(
  import('@agent-workloads/backstage-plugin-scaffolder-backend-module-agent-workloads'),
);
backend.add(
  import('@agent-workloads/backstage-plugin-search-backend-module-agent-workloads'),
);

// Otherwise the process would continue without the plugins that failed.
backend.start().catch(error => {
  console.error(error.message);
  process.exit(1);
});
