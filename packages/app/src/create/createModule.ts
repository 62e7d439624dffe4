import { createFrontendModule } from '@backstage/frontend-plugin-api';
import { SwappableComponentBlueprint } from '@backstage/plugin-app-react';
import { TemplateCard } from '@backstage/plugin-scaffolder-react/alpha';

/**
 * Leaves templates that the user may not use off the Create page. Denying to read them in the catalog would do that too,
 * but their owners' pages would then warn about missing entities.
 */
export const createModule = createFrontendModule({
  pluginId: 'app',
  extensions: [
    SwappableComponentBlueprint.make({
      name: 'usable-template-card',
      params: define =>
        define({
          component: TemplateCard,
          loader: () =>
            import('./UsableTemplateCard').then(m => m.UsableTemplateCard),
        }),
    }),
  ],
});
