/** The message of a run that waits for its pipeline's budget ends with the URL of the request for more. */
export function splitBudgetLink(message: string): {
  text: string;
  url?: string;
} {
  const [, text, url] =
    /^(.* asked for more): (https?:\/\/\S+)$/s.exec(message) ?? [];
  return text ? { text: `${text}.`, url } : { text: message };
}
