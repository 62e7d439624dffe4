/** Cuts a text to this many characters, and marks the cut. */
export function shorten(text: string, limit: number): string {
  const characters = [...text];
  return characters.length > limit
    ? `${characters.slice(0, limit - 1).join('')}…`
    : text;
}
