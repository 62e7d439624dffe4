import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The message of a run that waits for its pipeline's budget ends with the URL of the request for more. */
export function splitBudgetLink(message: string): {
  text: string;
  url?: string;
} {
  const [, text, url] = /^(.*): (https?:\/\/\S+)$/s.exec(message) ?? [];
  const isRequest = text?.endsWith(` ${PHRASES.budgetRequested}`);
  return isRequest ? { text: `${text}.`, url } : { text: message };
}
