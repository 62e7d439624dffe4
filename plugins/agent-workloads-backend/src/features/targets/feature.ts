import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { CatalogTargets } from './CatalogTargets';

/** Lets a pipeline work on a catalog component, with the approval of its owner. */
export function targetsFeature(): Feature {
  return createFeature({
    deps: ['auth', 'catalog', 'clock', 'members'],
    init(services, extensions) {
      extensions.setTargetResolver(new CatalogTargets(services));
    },
  });
}
