import { isUserEntity } from '@backstage/catalog-model';
import { ServiceUnavailableError } from '@backstage/errors';
import {
  type Creator,
  listCreatorValues,
  isNamedByLabels,
  readRetrierLabels,
} from '../../domain/run/creatorLabels';
import { listRepairAuthors } from '../../domain/workload/repairs/Repair';
import type { RepairStore } from '../../storage/RepairStore';
import { includesRef } from '../permissions/refs';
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

/** True if this user started an external run, its current attempt, or a run that an operator repeated with it. */
export async function hasCreatedRun(
  services: CatalogAccess & { repairs: RepairStore },
  { kind, workflow, status, clusterUid }: LiveWorkload,
  user: string,
): Promise<boolean> {
  if (kind.isLaunched || !workflow) return false;
  const repairs = await services.repairs.list({
    ...workflow.metadata,
    clusterUid,
  });
  if (includesRef(listRepairAuthors(repairs), user)) return true;
  const labels = [
    ...repairs.flatMap(({ authorLabels }) => authorLabels),
    ...listCreatorValues(workflow),
    // The status lacks the field until the controller has seen the retry.
    ...(status.retriedBy?.labels ?? readRetrierLabels(workflow)),
  ];
  return (
    labels.length > 0 &&
    isNamedByLabels(labels, await lookUpCreator(services, user))
  );
}
