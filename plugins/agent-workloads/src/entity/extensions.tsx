import {
  EntityCardBlueprint,
  EntityContentBlueprint,
} from '@backstage/plugin-catalog-react/alpha';
import {
  isAgentEnvironment,
  isAgentPipeline,
  isAgentWorkloadsAvailable,
} from './entityAnnotations';

/** Card and tab for entity pages in apps of the new frontend system. */
export const entityExtensions = [
  EntityCardBlueprint.make({
    name: 'workloads',
    params: {
      type: 'content',
      filter: isAgentWorkloadsAvailable,
      loader: () =>
        import('../lazyParts')
          .then(m => m.loadEntityRunsCard())
          .then(Card => <Card />),
    },
  }),
  EntityCardBlueprint.make({
    name: 'environment',
    params: {
      type: 'info',
      filter: isAgentEnvironment,
      loader: () =>
        import('./EntityEnvironmentCard').then(m => (
          <m.EntityEnvironmentCard />
        )),
    },
  }),
  EntityContentBlueprint.make({
    name: 'workloads',
    params: {
      path: '/agent-workloads',
      title: 'Agent workloads',
      group: 'operation',
      filter: isAgentWorkloadsAvailable,
      loader: () =>
        import('./EntityRunsContent').then(m => <m.EntityRunsContent />),
    },
  }),
  EntityContentBlueprint.make({
    name: 'policy',
    params: {
      path: '/agent-policy',
      title: 'Policy',
      filter: isAgentPipeline,
      loader: () =>
        import('./EntityPolicyContent').then(m => <m.EntityPolicyContent />),
    },
  }),
];
