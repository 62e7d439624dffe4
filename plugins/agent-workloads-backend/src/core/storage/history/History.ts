import type { DatabaseHistory } from './DatabaseHistory';

export * from './records';

/** The archive. */
export type History = Pick<DatabaseHistory, keyof DatabaseHistory>;
