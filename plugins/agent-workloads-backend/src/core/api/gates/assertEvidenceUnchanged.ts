import { ConflictError } from '@backstage/errors';
import type { IndexedAction } from '../../domain/actions/actionRecords';
import { findRunnableGate } from '../../execution/checkActionStart';
import { ignoreNotFound } from '../../runtime/ignoreNotFound';
import type { GateLocation } from '../../storage/ActionStore';
import type { GateServices } from './services';
import { getRunFiles } from '../artifacts/readArtifacts';

/**
 * Throws if an action would start on changed or unreadable evidence. The controller doesn't read the evidence while
 * actions run or wait for Continue.
 */
export async function assertEvidenceUnchanged(
  services: GateServices,
  location: GateLocation,
  early: IndexedAction | undefined,
): Promise<void> {
  const ref = { ...location, uid: location.workloadUid };
  const live = await services.liveWorkloads
    .readUncached(ref, { readable: { includes: () => true } })
    .catch(ignoreNotFound);
  const gate = live && findRunnableGate(live, location, early);
  // The action won't start, and an error would only delay its cancellation.
  if (!gate) return;
  const attempt = await services.attempts.getLive(live, live.attempt);
  // Each read has a timeout of its own.
  const { signal } = new AbortController();
  const files = attempt && getRunFiles({ ...services, signal }, attempt);
  if (!(await files?.readVerifiedEvidence(gate))?.verified)
    throw new ConflictError("The gate's evidence has changed");
}
