import { matchesPattern } from './matchesPattern';

/** Whether a name matches one of the globs. `*` stands for any characters. */
export function matchesGlob(globs: readonly string[], name: string): boolean {
  return globs.some(glob => matchesPattern(glob, name));
}
