import { lazy } from 'react';
import { createFrontendModule } from '@backstage/frontend-plugin-api';
import { SwappableComponentBlueprint } from '@backstage/plugin-app-react';
import {
  scaffolderTemplateOutputsBlueprint,
  TemplateCard,
} from '@backstage/plugin-scaffolder-react/alpha';

const NextStepOutputs = lazy(() =>
  import('./NextStepOutputs').then(m => ({ default: m.NextStepOutputs })),
);

/** Adapts the Create pages to the templates of Agent Workloads. */
export const createModule = createFrontendModule({
  pluginId: 'app',
  extensions: [
    // Leaves out templates that the user may not use. Denying to read them in the catalog would do that too, but their
    // owners' pages would then warn about missing entities.
    SwappableComponentBlueprint.make({
      name: 'usable-template-card',
      params: define =>
        define({
          component: TemplateCard,
          loader: () =>
            import('./UsableTemplateCard').then(m => m.UsableTemplateCard),
        }),
    }),
    scaffolderTemplateOutputsBlueprint.make({
      name: 'next-step',
      params: {
        component: NextStepOutputs,
        templateRefs: [
          'template:default/argo-namespace',
          'template:default/new-pipeline',
          'template:default/pipeline-environment',
        ],
      },
    }),
  ],
});
