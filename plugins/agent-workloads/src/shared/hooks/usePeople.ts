import { identityApiRef, useApi } from '@backstage/core-plugin-api';
import { stringifyEntityRef } from '@backstage/catalog-model';
import { catalogApiRef } from '@backstage/plugin-catalog-react';
import type { PeopleFilter } from '../format/people';
import { useServerQuery } from './useServerQuery';
import { useDebouncedValue } from './useDebouncedValue';

const DEBOUNCE_MS = 250;
const MAX_RESULTS = 20;
const NAMES = ['metadata.name', 'metadata.title', 'spec.profile.displayName'];

/** Finds refs of users and groups by a part of their name. Finds nobody while `text` is undefined. */
export function usePeople(filter: PeopleFilter, text: string | undefined) {
  const catalog = useApi(catalogApiRef);
  const term = useDebouncedValue(text, DEBOUNCE_MS);
  return useServerQuery(['people', filter, term], async () => {
    if (term === undefined) return [];
    const { items } = await catalog.queryEntities({
      filter,
      fullTextFilter: { term, fields: NAMES },
      fields: ['kind', 'metadata.namespace', 'metadata.name'],
      orderFields: { field: 'metadata.name', order: 'asc' },
      limit: MAX_RESULTS,
    });
    return items.map(entity => stringifyEntityRef(entity));
  });
}

function useIdentity() {
  const identity = useApi(identityApiRef);
  return useServerQuery(['me'], () => identity.getBackstageIdentity()).data;
}

/** The entity ref of the user. Undefined while it loads. */
export const useUserEntityRef = (): string | undefined =>
  useIdentity()?.userEntityRef;

/** The group of the user. Undefined while it loads, and if there are several. */
export function useOwnGroup(): string | undefined {
  const { ownershipEntityRefs = [] } = useIdentity() ?? {};
  const groups = ownershipEntityRefs.filter(ref => ref.startsWith('group:'));
  return groups.length === 1 ? groups[0] : undefined;
}
