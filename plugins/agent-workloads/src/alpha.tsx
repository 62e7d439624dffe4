import {
  ApiBlueprint,
  createFrontendPlugin,
  discoveryApiRef,
  fetchApiRef,
  PageBlueprint,
} from '@backstage/frontend-plugin-api';
import AccountTreeIcon from '@material-ui/icons/AccountTree';
import {
  AgentWorkloadsClient,
  PLUGIN_ID,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from './api';
import { entityExtensions } from './entity/extensions';
import { Router } from './extensionParts';
import { formFields } from './fields/extensions';
import { homeExtensions } from './home/extensions';
import { batchRouteRef, rootRouteRef, templateRouteRef } from './routes';
import { searchExtensions } from './search/extensions';
import { createPageFetch } from './shared/createPageFetch';

const page = PageBlueprint.make({
  params: {
    path: '/agent-workloads',
    title: 'Agent Workloads',
    icon: <AccountTreeIcon fontSize="inherit" />,
    // Each page has its own heading.
    noHeader: true,
    routeRef: rootRouteRef,
    loader: async () => <Router />,
  },
});

const api = ApiBlueprint.make({
  params: defineParams =>
    defineParams({
      api: agentWorkloadsApiRef,
      deps: { discoveryApi: discoveryApiRef, fetchApi: fetchApiRef },
      factory: ({ discoveryApi, fetchApi }) =>
        new AgentWorkloadsClient({
          discoveryApi,
          fetchApi: createPageFetch(fetchApi),
        }),
    }),
});

/**
 * The Agent Workloads plugin for the new frontend system.
 *
 * @alpha
 */
export default createFrontendPlugin({
  pluginId: PLUGIN_ID,
  title: 'Agent Workloads',
  icon: <AccountTreeIcon fontSize="inherit" />,
  info: { packageJson: () => import('../package.json') },
  routes: { root: rootRouteRef, batch: batchRouteRef },
  externalRoutes: { template: templateRouteRef },
  extensions: [
    page,
    api,
    ...formFields,
    ...entityExtensions,
    ...searchExtensions,
    ...homeExtensions,
  ],
});

export { agentWorkloadsTranslationRef } from './translation';
export { scaffolderModuleWaitingTasks } from './tasks/module';
