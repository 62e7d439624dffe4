import type { DatabaseHistory } from './DatabaseHistory';

export * from './records';

/** The archive. Tests have one in memory. */
export type History = Pick<DatabaseHistory, keyof DatabaseHistory>;
