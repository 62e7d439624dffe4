/** A place in a text where Argo inserts a value. */
export type Tag =
  | { kind: 'variable'; name: string }
  | { kind: 'expression'; text: string };

/** All `{{…}}` in a text, in order. */
export function parseTemplateTags(text: string): Tag[] {
  const tags: Tag[] = [];
  for (let at = text.indexOf('{{'); at >= 0; at = text.indexOf('{{', at)) {
    const end = text.indexOf('}}', at);
    if (end < 0) return tags;
    const inner = text.slice(at + 2, end).trim();
    tags.push(
      inner.startsWith('=')
        ? { kind: 'expression', text: inner.slice(1) }
        : { kind: 'variable', name: inner },
    );
    at = end + 2;
  }
  return tags;
}

const MEMBER_ACCESS_PATTERN = String.raw`(?:\.(\w+)|\[\s*['"]([^'"\]]{1,200})['"]\s*\])`;
const REFERENCE = new RegExp(
  String.raw`\b(inputs\.parameters|inputs\.artifacts|workflow\.parameters|tasks|steps)${MEMBER_ACCESS_PATTERN}` +
    String.raw`(?:\.outputs\.(parameters|artifacts)${MEMBER_ACCESS_PATTERN})?`,
  'g',
);

/** Names of the variables that an expression refers to. */
export function listExpressionVariables(text: string): string[] {
  return [...text.matchAll(REFERENCE)].map(
    ([, what, dotted, quoted, kind, dottedOutput, quotedOutput]) => {
      const name = `${what}.${dotted ?? quoted}`;
      return kind
        ? `${name}.outputs.${kind}.${dottedOutput ?? quotedOutput}`
        : name;
    },
  );
}

/** All texts inside a value, with their fields. */
export function collectStrings(
  value: unknown,
  path: string,
): Array<{ text: string; path: string }> {
  const found: Array<{ text: string; path: string }> = [];
  const open = [{ value, path }];
  for (let next = open.pop(); next; next = open.pop()) {
    if (typeof next.value === 'string')
      found.push({ text: next.value, path: next.path });
    if (typeof next.value !== 'object' || next.value === null) continue;
    const isList = Array.isArray(next.value);
    for (const [key, inner] of Object.entries(next.value))
      open.push({
        value: inner,
        path: isList ? `${next.path}[${key}]` : `${next.path}.${key}`,
      });
  }
  return found.reverse();
}
