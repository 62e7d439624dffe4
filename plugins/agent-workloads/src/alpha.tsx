import {
  ApiBlueprint,
  createFrontendPlugin,
  createRouteRef,
  discoveryApiRef,
  fetchApiRef,
  PageBlueprint,
} from '@backstage/frontend-plugin-api';
import AccountTreeIcon from '@material-ui/icons/AccountTree';
import {
  AgentWorkloadsClient,
  PLUGIN_ID,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Navigate } from 'react-router-dom';
import { agentWorkloadsApiRef } from './api';
import { AgentApprovalsIcon } from './approvals/AgentApprovalsIcon';
import { entityExtensions } from './entity/extensions';
import { Router } from './extensionParts';
import { formFields } from './fields/extensions';
import { homeExtensions } from './home/extensions';
import { batchRouteRef, rootRouteRef, templateRouteRef } from './routes';
import { searchExtensions } from './search/extensions';
import { createPageFetch } from './shared/createPageFetch';
import { useLinks } from './shared/hooks/useLinks';

const page = PageBlueprint.make({
  params: {
    path: '/agent-workloads',
    // The sidebar has no room for the plugin's name.
    title: 'Runs',
    icon: <AccountTreeIcon fontSize="inherit" />,
    // Each page has its own heading.
    noHeader: true,
    routeRef: rootRouteRef,
    loader: async () => <Router />,
  },
});

const ApprovalsRedirect = () => (
  <Navigate to={useLinks().approvals()} replace />
);

/** Only a page gets an item in the sidebar, and the plugin's own page serves the inbox. */
const approvals = PageBlueprint.make({
  name: 'approvals',
  params: {
    path: '/agent-workloads-approvals',
    title: 'Approvals',
    icon: <AgentApprovalsIcon />,
    noHeader: true,
    routeRef: createRouteRef(),
    loader: async () => <ApprovalsRedirect />,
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
    approvals,
    api,
    ...formFields,
    ...entityExtensions,
    ...searchExtensions,
    ...homeExtensions,
  ],
});

export { agentWorkloadsTranslationRef } from './translation';
export { scaffolderModuleWaitingTasks } from './tasks/module';
