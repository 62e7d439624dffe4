import { isUserEntity } from '@backstage/catalog-model';
import { ServiceUnavailableError } from '@backstage/errors';
import {
  type Creator,
  listCreatorValues,
  isNamedByLabels,
  readRetrierLabels,
} from '../../domain/run/creatorLabels';
import { type CatalogAccess, readEntity } from '../targets/readEntity';
import type { LiveWorkload } from './LiveWorkloads';

/** Adds a user's email address from the catalog. */
export async function lookUpCreator(
  services: CatalogAccess,
  ref: string,
): Promise<Creator> {
  if (!ref.startsWith('user:')) return { ref };
  const user = await readEntity(services, ref).catch(error => {
    throw new ServiceUnavailableError(
      `The email address of ${ref} can't be read from the catalog now`,
      error,
    );
  });
  return {
    ref,
    email: user && isUserEntity(user) ? user.spec?.profile?.email : undefined,
  };
}

/** True if Argo's labels say that this user started an external run, or its current attempt. */
export async function hasCreatedRun(
  services: CatalogAccess,
  { kind, workflow, status }: LiveWorkload,
  user: string,
): Promise<boolean> {
  if (kind.isLaunched || !workflow) return false;
  const labels = [
    ...listCreatorValues(workflow),
    // An outdated CRD drops the field.
    ...(status.retriedBy?.labels ?? readRetrierLabels(workflow)),
  ];
  return (
    labels.length > 0 &&
    isNamedByLabels(labels, await lookUpCreator(services, user))
  );
}
