import { newIdempotencyKey } from '../shared/idempotencyKey';

/**
 * Prevents forged retry links. A retry runs steps with the user's permissions,
 * so it requires this random key, which only the current window knows.
 */
export const RETRY_KEY = newIdempotencyKey();
