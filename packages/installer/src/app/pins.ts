/** The versions of other packages without which a Backstage doesn't start. The plugins themselves need none. */
import type { PackageJson } from './packageNames';

interface Pin {
  name: string;
  version: string;
  reason: string;
}

const SQLITE = 'better-sqlite3';
const SIGNALS = '@backstage/plugin-signals-backend';
const LAST_SIGNALS = '0.3.19';

const isBefore156 = ({ dependencies }: PackageJson): boolean =>
  /^\^0\.(\d|1[0-7])\.|^\^0\.18\.0$/.test(
    dependencies?.['@backstage/backend-defaults'] ?? '',
  );

function locksWorkingSignals(lockfile: string): boolean {
  const versions = [
    ...lockfile.matchAll(
      /resolution: "@backstage\/plugin-signals-backend@npm:([\d.]+)/g,
    ),
  ].map(([, version = '']) => version);
  return (
    versions.length > 0 &&
    versions.every(
      one => one.localeCompare(LAST_SIGNALS, 'en', { numeric: true }) <= 0,
    )
  );
}

export function listPins(
  backend: PackageJson,
  {
    lockfile,
    nodeVersion,
    sqliteVersion,
  }: Record<'lockfile' | 'nodeVersion' | 'sqliteVersion', string>,
): Pin[] {
  const { dependencies = {} } = backend;
  const pins: Pin[] = [];
  const sqlite = Number(/\d+/.exec(dependencies[SQLITE] ?? '')?.[0]);
  if (sqlite < 13 && parseInt(nodeVersion, 10) >= 24)
    pins.push({
      name: SQLITE,
      version: sqliteVersion,
      reason: `version ${sqlite} can crash the backend on Node.js 24 and later`,
    });
  if (
    SIGNALS in dependencies &&
    isBefore156(backend) &&
    !locksWorkingSignals(lockfile)
  )
    pins.push({
      name: SIGNALS,
      version: LAST_SIGNALS,
      reason:
        "newer versions need Backstage 1.56, and the backend wouldn't start. Remove it when you upgrade Backstage",
    });
  return pins;
}

/** Whether this or an earlier installer may have forced this version. */
export const isPin = (name: string, version: string): boolean =>
  name === SIGNALS
    ? version === LAST_SIGNALS
    : name === SQLITE && /^13\.\d+\.\d+$/.test(version);
