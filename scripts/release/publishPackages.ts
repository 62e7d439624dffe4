import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { VERSION } from './version';

const isLibrary = (name: string): boolean => /-(common|node)$/.test(name);

/** Publishes the packages of `npm run pack`. It skips those that are there, so a failed release can be repeated. */
export function publishPackages(npmOptions: readonly string[]): void {
  const places: Record<string, string> = JSON.parse(
    readFileSync('tarballs/resolutions.json', 'utf8'),
  ).resolutions;
  // Libraries go first, so that nobody installs a plugin without them.
  const packages = Object.entries(places)
    .filter(([, place]) => place.startsWith('file:'))
    .sort(([a], [b]) => Number(isLibrary(b)) - Number(isLibrary(a)));
  for (const [name, place] of packages) {
    if (!place.includes(`-${VERSION}-`))
      throw new Error(
        `${name} wasn't packed as ${VERSION}. Run \`npm run pack\`.`,
      );
    const found = spawnSync('npm', [
      'view',
      `${name}@${VERSION}`,
      'version',
      ...npmOptions,
    ]);
    if (String(found.stdout).trim() === VERSION) {
      console.log(`${name}@${VERSION} is already published.`);
      continue;
    }
    const file = resolve('tarballs', basename(place));
    execFileSync('npm', ['publish', file, '--access=public', ...npmOptions], {
      stdio: 'inherit',
    });
  }
}
