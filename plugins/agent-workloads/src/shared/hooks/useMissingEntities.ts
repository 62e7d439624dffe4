import { useApi } from '@backstage/core-plugin-api';
import { catalogApiRef } from '@backstage/plugin-catalog-react';
import { useServerQuery } from './useServerQuery';

/** The refs that the catalog doesn't have. Undefined while it loads, and empty if it fails, because they may still exist. */
export function useMissingEntities(entityRefs: string[]): string[] | undefined {
  const catalog = useApi(catalogApiRef);
  const { data, error } = useServerQuery(
    ['missing entities', entityRefs],
    async () => {
      const { items } = await catalog.getEntitiesByRefs({
        entityRefs,
        fields: ['kind'],
      });
      return entityRefs.filter((_, index) => !items[index]);
    },
  );
  return error ? [] : data;
}

/** Whether to link to an entity that only an optional module or template adds. */
export const useIsInCatalog = (entityRef: string): boolean =>
  useMissingEntities([entityRef])?.length === 0;
