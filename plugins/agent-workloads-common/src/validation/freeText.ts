/**
 * Encodes user input as a workflow parameter: a JSON string in which `{` is written as `\u007b`. This keeps Argo
 * from evaluating `{{…}}` and `{{=…}}` in it.
 * @public
 */
export function encodeFreeText(text: string): string {
  return JSON.stringify(text).replace(/\{/g, '\\u007b');
}

/** Reverses {@link encodeFreeText}. Returns undefined if the value is not a JSON string. @public */
export function decodeFreeText(encoded: string): string | undefined {
  try {
    const value: unknown = JSON.parse(encoded);
    return typeof value === 'string' ? value : undefined;
  } catch {
    return undefined;
  }
}
