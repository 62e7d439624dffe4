import type {
  AuthService,
  BackstageCredentials,
} from '@backstage/backend-plugin-api';
import type { Entity } from '@backstage/catalog-model';
import type { CatalogService } from '@backstage/plugin-catalog-node';
import type { Clock } from '../../runtime/Clock';
import { raceWithTimeout } from '../../runtime/raceWithTimeout';

const CATALOG_TIMEOUT_MS = 10_000;

export interface CatalogAccess {
  auth: Pick<AuthService, 'getOwnServiceCredentials'>;
  catalog: Pick<CatalogService, 'getEntitiesByRefs'>;
  clock: Clock;
}

/** Rejects if the catalog is unavailable or slow. */
export async function readEntity(
  { auth, catalog, clock }: CatalogAccess,
  entityRef: string,
  given?: BackstageCredentials,
): Promise<Entity | undefined> {
  const credentials = given ?? (await auth.getOwnServiceCredentials());
  const response = catalog.getEntitiesByRefs(
    { entityRefs: [entityRef] },
    { credentials },
  );
  return (await raceWithTimeout(response, CATALOG_TIMEOUT_MS, clock)).items[0];
}
