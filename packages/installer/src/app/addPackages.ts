import fs from 'node:fs';
import { join } from 'node:path';
import { inPackage, readContents } from '../contents';
import type { Options } from '../options';
import type { AppFolder } from './AppFolder';
import { BACKEND_INDEX, withBackendLines } from './editBackendIndex';
import {
  describeMissingVendor,
  DOCKERFILE,
  withVendorInImage,
} from './editDockerfile';
import { withDependencies, withResolutions } from './editPackageFiles';
import {
  BACKEND,
  listBackendPackages,
  type PackageJson,
  PLUGIN,
} from './packageNames';
import { listPins } from './pins';

export const APP_PACKAGE = 'packages/app/package.json';
export const BACKEND_PACKAGE = 'packages/backend/package.json';
export const EXAMPLE_FOLDER = 'vendor/example';

/** A file or folder of the package, and its path in the app. */
interface Copy {
  source: string;
  target: string;
}

const EXAMPLE_COPIES: Copy[] = [
  { source: 'templates', target: `${EXAMPLE_FOLDER}/templates` },
  { source: 'examples/org', target: `${EXAMPLE_FOLDER}/org` },
];

/** Edits the files that name the packages. Returns what must be copied, and what people should know about the edits. */
export function addPackages(
  app: AppFolder,
  options: Options,
): { copies: Copy[]; reasons: string[] } {
  for (const file of ['package.json', APP_PACKAGE, BACKEND_INDEX])
    if (!app.read(file))
      throw new Error(
        `${app.path} is not the root of a Backstage: ${file} is missing or empty.`,
      );
  const { version, tarballs, sqliteVersion } = readContents();
  const backend = app.readJson(BACKEND_PACKAGE);
  const packages = listBackendPackages(
    backend,
    options.modules?.split(',') ?? (options.connect ? [] : undefined),
  );
  const chosen = app.readJson('package.json').resolutions ?? {};
  const pins = listPins(backend, {
    lockfile: app.read('yarn.lock'),
    nodeVersion: process.versions.node,
    sqliteVersion,
  }).filter(({ name }) => !(name in chosen));
  const resolutions = Object.fromEntries([
    ...Object.entries(tarballs).map(([name, file]) => [
      name,
      `file:./vendor/${file}`,
    ]),
    ...pins.map(pin => [pin.name, pin.version]),
  ]);
  const range = `^${version}`;
  app.editJson('package.json', json => withResolutions(json, resolutions));
  app.editJson(APP_PACKAGE, json => withDependencies(json, [PLUGIN], range));
  app.editJson(BACKEND_PACKAGE, json =>
    withDependencies(json, packages, range),
  );
  app.edit(BACKEND_INDEX, text => withBackendLines(text, packages));
  app.edit(DOCKERFILE, withVendorInImage);

  const copies = Object.values(tarballs)
    .map(file => ({ source: `vendor/${file}`, target: `vendor/${file}` }))
    .concat(options.example ? EXAMPLE_COPIES : []);
  const isCurrent = copies.every(copy => isCopied(app, copy));
  return {
    copies: isCurrent ? [] : copies,
    reasons: [
      ...describeDowngrade(backend, version),
      ...(isCurrent ? [] : describeMissingVendor(app.read(DOCKERFILE))),
      ...pins.map(
        pin =>
          `package.json forces ${pin.name} ${pin.version}, because ${pin.reason}.`,
      ),
    ],
  };
}

/** The paths of our tarballs in the app, of whichever version. */
export const listVendoredTarballs = (app: AppFolder): string[] =>
  app
    .list('vendor')
    .filter(name => /^agent-workloads-backstage-plugin-.*\.tgz$/.test(name))
    .map(name => `vendor/${name}`);

/** Also removes the tarballs of an earlier version. */
export function copyToVendor(app: AppFolder, copies: readonly Copy[]): void {
  for (const file of listVendoredTarballs(app)) fs.rmSync(join(app.path, file));
  for (const { source, target } of copies)
    fs.cpSync(inPackage(source), join(app.path, target), { recursive: true });
}

function isCopied(app: AppFolder, { source, target }: Copy): boolean {
  const path = join(app.path, target);
  return (
    fs.statSync(path, { throwIfNoEntry: false })?.isFile() === true &&
    fs.readFileSync(inPackage(source)).equals(fs.readFileSync(path))
  );
}

/** A colleague's outdated installer would otherwise look like any other change of the version. */
function describeDowngrade(
  { dependencies = {} }: PackageJson,
  version: string,
): string[] {
  const [installed = ''] =
    /(?<=^[\^~]?)\d+\.\d+\.\d+/.exec(dependencies[BACKEND] ?? '') ?? [];
  return installed.localeCompare(version, 'en', { numeric: true }) > 0
    ? [
        `This downgrades the packages from ${installed} to ${version}, and an older backend doesn't start on a migrated database. Unless you want to roll back, answer no, and use the newer installer.`,
      ]
    : [];
}
