/** The files that come with the installer. They have the same paths as in the repository. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const CONTENTS_FILE = 'contents.json';
export const HISTORY_FILE = 'manifest-history.json.br';

export interface Contents {
  version: string;
  /** The file in `vendor` of each plugin package, by the package's name. */
  tarballs: Record<string, string>;
  /** The version of better-sqlite3 that the plugins are tested with. */
  sqliteVersion: string;
}

/** The program is one file in the package's `bin`. */
export const inPackage = (...path: string[]): string =>
  // eslint-disable-next-line no-restricted-syntax -- the bundle stays in its package
  join(__dirname, '..', ...path);

export const readContents = (): Contents =>
  JSON.parse(readFileSync(inPackage(CONTENTS_FILE), 'utf8'));

/** The command that prints one of the package's manifests. */
export const formatPrintCommand = (source: string): string =>
  `npx file:./agent-workloads-installer-${readContents().version}.tgz --print ${source}`;
