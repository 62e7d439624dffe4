import { useApi } from '@backstage/core-plugin-api';
import { catalogApiRef } from '@backstage/plugin-catalog-react';
import { useServerQuery } from './useServerQuery';

/**
 * Whether to link to an entity that only optional modules and templates add. It is false while it loads, and true if the
 * catalog fails, because the entity may still exist.
 */
export function useIsInCatalog(entityRef: string): boolean {
  const catalog = useApi(catalogApiRef);
  const { data, error } = useServerQuery(
    ['isInCatalog', entityRef],
    async () => {
      const { items } = await catalog.getEntitiesByRefs({
        entityRefs: [entityRef],
        fields: ['kind'],
      });
      return Boolean(items[0]);
    },
  );
  return data ?? Boolean(error);
}
