import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { queryNpm } from './queryNpm';
import { INSTALLER_FILE, VERSION } from './version';

export interface PackedPackage {
  name: string;
  tarball: string;
  /** Whether the registry has no release of the package, only other versions, or this version. */
  state: 'new' | 'outdated' | 'published';
}

/** npm publishes this version when a new package is staged. */
const PLACEHOLDER_VERSION = '0.0.0-stage';

const isLibrary = (name: string): boolean => /-(common|node)$/.test(name);

/** Lists the packages of `npm run pack`. Libraries come first, so that nobody installs a plugin without them. */
export function listPackages(npmOptions: readonly string[]): PackedPackage[] {
  const resolutions: Record<string, string> = JSON.parse(
    readFileSync('tarballs/resolutions.json', 'utf8'),
  ).resolutions;
  return Object.entries(resolutions)
    .concat([['@agent-workloads/installer', `file:./${INSTALLER_FILE}`]])
    .filter(([, source]) => source.startsWith('file:'))
    .sort(([a], [b]) => Number(isLibrary(b)) - Number(isLibrary(a)))
    .map(([name, source]) => {
      if (
        ![`-${VERSION}-`, `-${VERSION}.tgz`].some(part => source.includes(part))
      )
        throw new Error(
          `${name} wasn't packed as ${VERSION}. Run \`npm run pack\`.`,
        );
      const tarball = resolve('tarballs', basename(source));
      return { name, tarball, state: readState(name, npmOptions) };
    });
}

function readState(
  name: string,
  npmOptions: readonly string[],
): PackedPackage['state'] {
  const result = queryNpm<string | string[] | string[][]>([
    'view',
    name,
    'versions',
    ...npmOptions,
  ]);
  // How deeply the versions are nested depends on npm's version.
  const versions = [result ?? []].flat(2);
  if (versions.includes(VERSION)) return 'published';
  return versions.every(version => version === PLACEHOLDER_VERSION)
    ? 'new'
    : 'outdated';
}
