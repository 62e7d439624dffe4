/** `*` stands for any characters. Unlike a regular expression, this doesn't backtrack on a long value. */
export function matchesPattern(pattern: string, name: string): boolean {
  if (!pattern.includes('*')) return name === pattern;
  const [first = '', ...parts] = pattern.split('*');
  const last = parts.pop() ?? '';
  if (!name.startsWith(first)) return false;
  let position = first.length;
  for (const part of parts) {
    const index = name.indexOf(part, position);
    if (index < 0) return false;
    position = index + part.length;
  }
  return name.slice(position).endsWith(last);
}
