/** A place in a text where Argo inserts a value. */
export type Tag =
  { kind: 'variable'; name: string } | { kind: 'expression'; text: string };

/** All `{{…}}` in a text, in order. */
export function parseTemplateTags(text: string): Tag[] {
  const tags: Tag[] = [];
  for (
    let index = text.indexOf('{{');
    index >= 0;
    index = text.indexOf('{{', index)
  ) {
    const end = text.indexOf('}}', index);
    if (end < 0) return tags;
    const inner = text.slice(index + 2, end).trim();
    tags.push(
      inner.startsWith('=')
        ? { kind: 'expression', text: inner.slice(1) }
        : { kind: 'variable', name: inner },
    );
    index = end + 2;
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
    ([, prefix, dotted, quoted, kind, dottedOutput, quotedOutput]) => {
      const name = `${prefix}.${dotted ?? quoted}`;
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
  const stack = [{ value, path }];
  for (let next = stack.pop(); next; next = stack.pop()) {
    if (typeof next.value === 'string')
      found.push({ text: next.value, path: next.path });
    if (typeof next.value !== 'object' || next.value === null) continue;
    const isList = Array.isArray(next.value);
    for (const [key, inner] of Object.entries(next.value))
      stack.push({
        value: inner,
        path: isList ? `${next.path}[${key}]` : `${next.path}.${key}`,
      });
  }
  return found.reverse();
}
