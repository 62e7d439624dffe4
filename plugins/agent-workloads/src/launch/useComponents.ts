import { stringifyEntityRef } from '@backstage/catalog-model';
import { useApi } from '@backstage/core-plugin-api';
import { catalogApiRef } from '@backstage/plugin-catalog-react';
import type { PickerOption } from '../shared/components/ValuePicker';
import {
  type ServerQuery,
  useServerQuery,
} from '../shared/hooks/useServerQuery';
import { MAX_TARGETS } from './targets';

export const COMPONENTS = { kind: 'Component' };
export const FACETS = [
  ['owner', 'relations.ownedBy'],
  ['system', 'relations.partOf'],
  ['type', 'spec.type'],
  ['tag', 'metadata.tags'],
] as const;

/** The values that components have, by catalog field. */
export function useFacets(
  enabled: boolean,
): ServerQuery<Record<string, PickerOption[]>> {
  const catalog = useApi(catalogApiRef);
  const load = async () => {
    const { facets } = await catalog.getEntityFacets({
      filter: COMPONENTS,
      facets: FACETS.map(([, field]) => field),
    });
    const options = FACETS.map(([name, field]) => [
      field,
      (facets[field] ?? [])
        // A component can also be part of another component.
        .filter(({ value }) => name !== 'system' || value.startsWith('system:'))
        .map(({ value }) => ({
          value,
          label: value.replace(/^(group|system):(default\/)?/, ''),
        }))
        .sort((a, b) => a.label.localeCompare(b.label)),
    ]);
    return Object.fromEntries(options);
  };
  return useServerQuery(['component facets'], load, { enabled });
}

/** How many components match, and as many of them as fit in a batch. An empty filter asks nothing. */
export function useMatches(
  filter: Record<string, string>,
): ServerQuery<{ refs: string[]; total: number }> {
  const catalog = useApi(catalogApiRef);
  const load = async () => {
    const { items, totalItems } = await catalog.queryEntities({
      filter: { ...COMPONENTS, ...filter },
      fields: ['kind', 'metadata.namespace', 'metadata.name'],
      orderFields: { field: 'metadata.name', order: 'asc' },
      limit: MAX_TARGETS,
    });
    return { refs: items.map(stringifyEntityRef), total: totalItems };
  };
  const enabled = Object.keys(filter).length > 0;
  return useServerQuery(['components', filter], load, { enabled });
}
