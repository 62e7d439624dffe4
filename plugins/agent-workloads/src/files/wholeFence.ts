/** Shows the YAML at the start of a report as code. In Markdown, it would be a line and a heading. */
export function withFrontMatterAsCode(text: string): string {
  return text.replace(
    /^---\r?\n([\w-]+:.*\r?\n(?:(?:[\w-]+:|[ \t#]|- ).*\r?\n|\r?\n)*)(?:---|\.\.\.)[ \t]*(?=\r?\n|$)/,
    '~~~~~~yaml\n$1~~~~~~',
  );
}

const OPEN = /^(`{3,}|~{3,})\s*(\S*)\s*$/;

/**
 * Models often put a whole report into one code fence with the word `markdown`. Returns what is in it. Any other text
 * stays as it is.
 */
export function unwrapMarkdownFence(text: string): string {
  const lines = text.trim().split(/\r?\n/);
  const [, fence = '', word = ''] = OPEN.exec(lines[0] ?? '') ?? [];
  if (!/^(markdown|md)$/i.test(word)) return text;
  let depth = 0;
  const end = lines.findIndex(line => {
    const [, sign, info] = OPEN.exec(line) ?? [];
    if (sign?.startsWith(fence)) depth += info ? 1 : -1;
    return depth === 0;
  });
  return end === lines.length - 1 ? lines.slice(1, -1).join('\n') : text;
}
