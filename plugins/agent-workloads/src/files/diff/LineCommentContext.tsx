import { createContext } from 'react';

/** Comments on lines are lines of the decision's comment, such as "src/app.ts:12: Keep this". So any agent can read them. */
export const LineComments = createContext<
  | { lines: readonly string[]; onSave(prefix: string, text: string): void }
  | undefined
>(undefined);
