import { isJsonObject } from '../support/jsonObject';

const STEP_STATUSES: unknown[] = ['completed', 'failed'];

/**
 * True for the states that the supported versions of Backstage write: none at first, `checkpoints`, and from 1.55 also
 * `steps`. The state is no public API, so anything else could hold completed steps that this module can't see.
 */
export function isKnownTaskState(state: unknown): boolean {
  if (state === undefined || state === null) return true;
  if (!isJsonObject(state)) return false;
  const { checkpoints: _, steps = {}, ...others } = state;
  return (
    Object.keys(others).length === 0 &&
    isJsonObject(steps) &&
    Object.values(steps).every(
      step => isJsonObject(step) && STEP_STATUSES.includes(step.status),
    )
  );
}
