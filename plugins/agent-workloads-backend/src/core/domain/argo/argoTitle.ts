import { truncate } from '../text';

const MAX_LENGTH = 200;
/** Leaves room for the addresses of links. */
const MAX_SOURCE_LENGTH = 2000;

const LINK = /!?\[([^[\]]*)\]\([^()]*\)/g;
/** Only around whole words, so that `db_main_eu` and `2 * 3` stay as they are. */
const EMPHASIS =
  /(?<![^\s([])(\*{1,3}|_{1,2})([^\s*_]|[^\s*_].*?\S)\1(?![^\s)\].,:;!?])/g;

/** The title that Argo's UI shows for a Workflow or template, as one line of plain text. Argo renders it as Markdown. */
export function readArgoTitle(
  {
    annotations,
  }: {
    annotations?: Readonly<Record<string, string>>;
  },
  mask: (text: string) => string = text => text,
): string | undefined {
  const source = annotations?.['workflows.argoproj.io/title'] ?? '';
  const title = truncate(mask(source), MAX_SOURCE_LENGTH)
    // The CRD refuses control characters, and the run would then never reach the inbox.
    .replace(/[\s\p{Cc}\p{Bidi_Control}]+/gu, ' ')
    .replace(/^ ?#{1,6} /, '')
    .replace(LINK, '$1')
    .replace(EMPHASIS, '$2')
    .replace(/`([^`]+)`/g, '$1')
    .trim();
  return truncate(title, MAX_LENGTH) || undefined;
}
