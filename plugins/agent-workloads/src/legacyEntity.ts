import type { JSX } from 'react';
import { createComponentExtension } from '@backstage/core-plugin-api';
import { createSearchResultListItemExtension } from '@backstage/plugin-search-react';
import { agentWorkloadsPlugin } from './plugin';
import type { WorkloadSearchResultProps } from './search/WorkloadSearchResult';

const provide = <T extends () => JSX.Element | null>(
  name: string,
  lazy: () => Promise<T>,
): T =>
  agentWorkloadsPlugin.provide(
    createComponentExtension({ name, component: { lazy } }),
  );

/**
 * An entity card that lists the entity's latest runs. For the old frontend
 * system.
 *
 * @public
 */
export const EntityAgentWorkloadsCard: () => JSX.Element = provide(
  'EntityAgentWorkloadsCard',
  () => import('./lazyParts').then(m => m.loadEntityRunsCard()),
);

/**
 * An entity card that shows an environment's health, limits and pipelines. For
 * the old frontend system.
 *
 * @public
 */
export const EntityAgentEnvironmentCard: () => JSX.Element = provide(
  'EntityAgentEnvironmentCard',
  () =>
    import('./entity/EntityEnvironmentCard').then(m => m.EntityEnvironmentCard),
);

/**
 * An entity tab that lists the entity's runs. For the old frontend system.
 * Mount it at `/agent-workloads`.
 *
 * @public
 */
export const EntityAgentWorkloadsContent: () => JSX.Element = provide(
  'EntityAgentWorkloadsContent',
  () => import('./entity/EntityRunsContent').then(m => m.EntityRunsContent),
);

/**
 * An entity tab for viewing and editing a pipeline's policy. For the old
 * frontend system. Mount it at `/agent-policy`.
 *
 * @public
 */
export const EntityAgentPolicyContent: () => JSX.Element | null = provide(
  'EntityAgentPolicyContent',
  () => import('./entity/EntityPolicyContent').then(m => m.EntityPolicyContent),
);

/**
 * Renders a workload in the search results. For the old frontend system.
 *
 * @public
 */
export const AgentWorkloadSearchResultListItem: (
  props: WorkloadSearchResultProps,
) => JSX.Element | null = agentWorkloadsPlugin.provide(
  createSearchResultListItemExtension({
    name: 'AgentWorkloadSearchResultListItem',
    component: () =>
      import('./search/WorkloadSearchResult').then(m => m.WorkloadSearchResult),
    predicate: result => result.type === 'agent-workload',
  }),
);
