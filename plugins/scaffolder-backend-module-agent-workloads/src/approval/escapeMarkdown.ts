import { gfmToMarkdown } from 'mdast-util-gfm';
import { toMarkdown } from 'mdast-util-to-markdown';

/** Escapes Markdown and keeps line breaks. The task page renders errors as Markdown. */
export function escapeMarkdown(text: string): string {
  const [first = '', ...others] = text.trim().split(/\r?\n/);
  const lines = others.flatMap(value => [
    { type: 'break' as const },
    { type: 'text' as const, value },
  ]);
  return toMarkdown(
    { type: 'paragraph', children: [{ type: 'text', value: first }, ...lines] },
    { extensions: [gfmToMarkdown()] },
  ).trimEnd();
}
