import type { DatabaseHistory } from './DatabaseHistory';

export * from './records';

/** The archive. Tests use an in-memory implementation. */
export type History = Pick<DatabaseHistory, keyof DatabaseHistory>;
