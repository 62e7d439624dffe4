import type { CronWorkflow } from '../../core/domain/argo/cronWorkflow';
import { MAX_FIELD_MANAGER_LENGTH } from '../../core/domain/fieldManagers';
import type { Sealer } from '../../core/domain/workload/seals/Sealer';

const KIND = 'cron-suspension';
const SEALED_MANAGER = /^(\S*) ([0-9a-f]{64})$/;

interface Place {
  sealer: Sealer;
  clusterUid: string;
}

/**
 * The field manager under which the backend sets `spec.suspend` for a user. The API server drops it as soon as anybody
 * else changes that field, so it never names the user of an earlier suspension. It has a seal, because every client
 * chooses its own manager.
 */
export function buildSuspenderManager(
  place: Place,
  cron: CronWorkflow,
  user: string,
): string {
  const build = (name: string) =>
    `${name} ${place.sealer.seal(KIND, toScope(place, cron), name)}`;
  const manager = build(user);
  return Buffer.byteLength(manager) <= MAX_FIELD_MANAGER_LENGTH &&
    SEALED_MANAGER.test(manager)
    ? manager
    : build('');
}

/** Undefined unless the current suspension was made in Backstage. It lacks a user whose ref is too long for a manager. */
export function findSuspender(
  place: Place,
  cron: CronWorkflow,
): { user?: string } | undefined {
  if (cron.spec?.suspend !== true) return undefined;
  for (const { manager = '' } of cron.metadata.managedFields ?? []) {
    const [, user = '', mac] = SEALED_MANAGER.exec(manager) ?? [];
    if (mac && place.sealer.verify(KIND, toScope(place, cron), user, mac))
      return user ? { user } : {};
  }
  return undefined;
}

function toScope({ clusterUid }: Place, { metadata }: CronWorkflow) {
  const { namespace, uid } = metadata;
  return { clusterUid, namespace, workloadUid: uid };
}
