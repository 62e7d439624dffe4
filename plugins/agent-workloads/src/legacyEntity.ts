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

/** Card with the latest runs, for entity pages of the old frontend system. @public */
export const EntityAgentWorkloadsCard: () => JSX.Element = provide(
  'EntityAgentWorkloadsCard',
  () => import('./entity/EntityRunsCard').then(m => m.EntityRunsCard),
);

/** Card with limits, pipelines and state of an environment, for entity pages of the old frontend system. @public */
export const EntityAgentEnvironmentCard: () => JSX.Element = provide(
  'EntityAgentEnvironmentCard',
  () =>
    import('./entity/EntityEnvironmentCard').then(m => m.EntityEnvironmentCard),
);

/** Tab with the runs, for entity pages of the old frontend system. Mount it at `/agent-workloads`. @public */
export const EntityAgentWorkloadsContent: () => JSX.Element = provide(
  'EntityAgentWorkloadsContent',
  () => import('./entity/EntityRunsContent').then(m => m.EntityRunsContent),
);

/** Tab with the policy of a pipeline, for entity pages of the old frontend system. Mount it at `/agent-policy`. @public */
export const EntityAgentPolicyContent: () => JSX.Element | null = provide(
  'EntityAgentPolicyContent',
  () => import('./entity/EntityPolicyContent').then(m => m.EntityPolicyContent),
);

/** A workload in search results, for apps of the old frontend system. @public */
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
