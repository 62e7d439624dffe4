import { matchesPattern } from '../../matchesPattern';

/** Ignores case and surrounding whitespace, which a script may ignore too. */
export function findMatchingPattern(
  patterns: readonly string[],
  candidates: readonly string[],
): string | undefined {
  const normalize = (text: string) => text.trim().toLowerCase();
  return patterns.find(pattern =>
    candidates.some(text =>
      matchesPattern(normalize(pattern), normalize(text)),
    ),
  );
}
