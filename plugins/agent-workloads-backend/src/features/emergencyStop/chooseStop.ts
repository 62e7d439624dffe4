import { ConflictError } from '@backstage/errors';
import { canonicalJson } from '../../core/domain/digest';
import type { StoredStop } from '../../core/domain/workload/storedStops';

/** All stops share one annotation, whose size Kubernetes limits. */
const MAX_PER_SCOPE = 10;

/**
 * The stop to store for a request: the one in force if the request repeats it, and otherwise the new one. Another
 * person or reason means another incident, which the release of the first must not end.
 */
export function chooseStop(
  stored: readonly StoredStop[],
  requested: StoredStop,
): StoredStop {
  // With another owner, a team could release what an administrator meant to stop, or use up their limit.
  const active = stored.filter(
    ({ releasedAt, owner, scope }) =>
      !releasedAt &&
      owner === requested.owner &&
      canonicalJson(scope) === canonicalJson(requested.scope),
  );
  const repeated = active.find(
    ({ by, reason }) => by === requested.by && reason === requested.reason,
  );
  if (!repeated && active.length >= MAX_PER_SCOPE)
    throw new ConflictError(
      `This scope is already stopped, but your stop wasn't added, because it has ${MAX_PER_SCOPE} stops. Release one of them, and try again`,
    );
  return repeated ?? requested;
}
