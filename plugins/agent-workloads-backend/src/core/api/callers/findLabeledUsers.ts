import { stringifyEntityRef } from '@backstage/catalog-model';
import type { AuthService } from '@backstage/backend-plugin-api';
import type { CatalogService } from '@backstage/plugin-catalog-node';

const MAX_USERS = 20;

/**
 * The users whom the values of Argo's labels may name, so that pages and notifications don't ask them. The catalog can't
 * be searched in Argo's encoding, so each approval is checked again. Rejects if the catalog is unavailable.
 */
export async function findLabeledUsers(
  {
    auth,
    catalog,
  }: {
    auth: Pick<AuthService, 'getOwnServiceCredentials'>;
    catalog: Pick<CatalogService, 'getEntities'>;
  },
  labels: readonly string[],
): Promise<string[]> {
  if (labels.length === 0) return [];
  const { items } = await catalog.getEntities(
    {
      filter: [
        { kind: 'User', 'metadata.name': [...labels] },
        { kind: 'User', 'spec.profile.email': labels.flatMap(listAddresses) },
      ],
      fields: ['kind', 'metadata.namespace', 'metadata.name'],
      limit: MAX_USERS,
    },
    { credentials: await auth.getOwnServiceCredentials() },
  );
  return items.map(stringifyEntityRef);
}

/** Argo writes ".at." for the "@" of an email address, and a hyphen if the address is the user's name. */
function listAddresses(label: string): string[] {
  const addresses = [...label.matchAll(/-/g)].map(
    ({ index }) => `${label.slice(0, index)}@${label.slice(index + 1)}`,
  );
  return [label.replace('.at.', '@'), ...addresses];
}
