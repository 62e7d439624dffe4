/** Enough to save time, and few enough to leave the scaffolder's workers and the API server to others. */
export const CONCURRENCY = 3;
