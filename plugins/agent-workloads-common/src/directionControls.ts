/** Embeddings, overrides and isolates. With U+202E, `gnp.exe` reads `exe.png`. */
const DIRECTION_CONTROLS = /[\u202a-\u202e\u2066-\u2069]/g;

/** Spells out the characters that reorder the text around them, e.g. as `<U+202E>`. @internal */
export function showDirectionControls(text: string): string {
  return text.replace(
    DIRECTION_CONTROLS,
    control => `<U+${control.charCodeAt(0).toString(16).toUpperCase()}>`,
  );
}
