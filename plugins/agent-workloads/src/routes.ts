import {
  createExternalRouteRef,
  createRouteRef,
  createSubRouteRef,
} from '@backstage/core-plugin-api';

/**
 * The root route of the plugin.
 *
 * @public
 */
export const rootRouteRef = createRouteRef({ id: 'agent-workloads' });

/** The page of a batch. */
export const batchRouteRef = createSubRouteRef({
  id: 'agent-workloads/batch',
  parent: rootRouteRef,
  path: '/batches/:id',
});

/** The form of a software template. */
export const templateRouteRef = createExternalRouteRef({
  id: 'template',
  params: ['namespace', 'templateName'],
  optional: true,
  defaultTarget: 'scaffolder.selectedTemplate',
});
