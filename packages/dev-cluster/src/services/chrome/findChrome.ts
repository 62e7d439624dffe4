import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { usesLinux } from '../../../../../scripts/lib/platform';
import { inRoot } from '../../../../../scripts/lib/settings';
import { unpackChromium } from './unpackChromium';

const MAC_APPS = ['Google Chrome', 'Chromium'];
const COMMANDS = ['google-chrome', 'chromium', 'chromium-browser'];

/** Folder of the unpacked browser. All programs of this clone share it. */
function cacheDir(): string {
  const manifest = join(
    dirname(require.resolve('@sparticuz/chromium')),
    '../package.json',
  );
  const { version }: { version: string } = JSON.parse(
    readFileSync(manifest, 'utf8'),
  );
  return inRoot('node_modules/.cache/agent-workloads', `chromium-${version}`);
}

function installed(): string | undefined {
  const apps = ['/Applications', join(homedir(), 'Applications')].flatMap(
    folder =>
      MAC_APPS.map(app => join(folder, `${app}.app/Contents/MacOS`, app)),
  );
  const commands = (process.env.PATH ?? '')
    .split(delimiter)
    .flatMap(folder => COMMANDS.map(command => join(folder, command)));
  return [...apps, ...commands].find(existsSync);
}

/** The program of `CHROME_PATH`, the Chromium that comes with the packages, or an installed one. Undefined if there is none. */
export async function findChrome(): Promise<string | undefined> {
  const { CHROME_PATH: named } = process.env;
  if (named && !existsSync(named))
    throw new Error(`CHROME_PATH is ${named}, but there is no such program.`);
  if (named) return named;
  // The package has a program only for this system.
  const fits = usesLinux() && process.arch === 'x64';
  return fits ? unpackChromium(cacheDir()) : installed();
}

/** For tests, which can't do without a browser. */
export async function requireChrome(): Promise<string> {
  const program = await findChrome();
  if (program) return program;
  throw new Error('Install Chrome or Chromium, or set CHROME_PATH to one.');
}
