import { newIdempotencyKey } from '../shared/idempotencyKey';

/** Retry runs steps with the user's rights. Only links of this window have this key, so nobody can send somebody such a link. */
export const RETRY_KEY = newIdempotencyKey();
