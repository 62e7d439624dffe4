import { createElement, type JSX } from 'react';
import {
  createApiFactory,
  createPlugin,
  createRoutableExtension,
  discoveryApiRef,
  fetchApiRef,
} from '@backstage/core-plugin-api';
import {
  AgentWorkloadsClient,
  PLUGIN_ID,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from './api';
import { Router } from './extensionParts';
import { batchRouteRef, rootRouteRef, templateRouteRef } from './routes';
import { createPageFetch } from './shared/createPageFetch';

/**
 * The Agent Workloads plugin for the old frontend system.
 *
 * @public
 */
export const agentWorkloadsPlugin = createPlugin({
  id: PLUGIN_ID,
  routes: { root: rootRouteRef, batch: batchRouteRef },
  externalRoutes: { template: templateRouteRef },
  apis: [
    createApiFactory({
      api: agentWorkloadsApiRef,
      deps: { discoveryApi: discoveryApiRef, fetchApi: fetchApiRef },
      factory: ({ discoveryApi, fetchApi }) =>
        new AgentWorkloadsClient({
          discoveryApi,
          fetchApi: createPageFetch(fetchApi),
        }),
    }),
  ],
});

/**
 * The plugin's main page and all of its subpages. Mount it at
 * `/agent-workloads`, because links in notifications, search results and the
 * catalog use that path.
 *
 * @public
 */
export const AgentWorkloadsPage: () => JSX.Element =
  agentWorkloadsPlugin.provide(
    createRoutableExtension({
      name: 'AgentWorkloadsPage',
      component: async () => () => createElement(Router),
      mountPoint: rootRouteRef,
    }),
  );
