import { readFileSync } from 'node:fs';
import { resolvePackagePath } from '@backstage/backend-plugin-api';

type Page = Record<string, unknown>;

const SCAFFOLDER_VERSION = readScaffolderVersion();

/**
 * Removes `when` from a form's pages if the scaffolder ignores it, as it does before version 4.3 (Backstage 1.57). In such
 * an app, Yarn can still give this plugin a newer library that evaluates it.
 */
export function dropIgnoredConditions(
  pages: Page[],
  version = SCAFFOLDER_VERSION,
): Page[] {
  return version && version.localeCompare('4.3', 'en', { numeric: true }) < 0
    ? pages.map(({ when: _, ...page }) => page)
    : pages;
}

function readScaffolderVersion(): string | undefined {
  try {
    const file = resolvePackagePath(
      '@backstage/plugin-scaffolder-backend',
      'package.json',
    );
    return JSON.parse(readFileSync(file, 'utf8')).version;
  } catch {
    // The scaffolder may run in another backend.
    return undefined;
  }
}
