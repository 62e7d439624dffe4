import fs from 'node:fs';
import { basename, join } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { buildSync } from 'esbuild';
import { type Contents, CONTENTS_FILE, HISTORY_FILE } from '../contents';
import { readManifestHistory } from './readManifestHistory';

const PROGRAM = 'bin/main.js';
/** What guides name, and what its Kustomizations refer to. */
const COPIED = [
  'LICENSE',
  'examples/approvals',
  'examples/org',
  'install',
  'plugins/agent-workloads-common/crds',
  'templates',
];
/** Versions of a file differ little, but lie megabytes apart. */
const BROTLI = {
  [constants.BROTLI_PARAM_LGWIN]: 24,
  [constants.BROTLI_PARAM_QUALITY]: 6,
};

/** Writes the content of the installer's package into `folder`. `tarballs` has the path of each plugin package, by its name. */
export function buildInstaller(
  root: string,
  folder: string,
  tarballs: Record<string, string>,
): { version: string } {
  const source = join(root, 'packages/installer');
  const readJson = (file: string) => JSON.parse(fs.readFileSync(file, 'utf8'));
  const write = (file: string, value: object) =>
    fs.writeFileSync(join(folder, file), `${JSON.stringify(value, null, 2)}\n`);
  const { name, version, description, license } = readJson(
    join(source, 'package.json'),
  );
  const { resolutions } = readJson(join(root, 'package.json'));

  buildSync({
    absWorkingDir: source,
    entryPoints: ['src/main.ts'],
    outfile: join(folder, PROGRAM),
    banner: { js: '#!/usr/bin/env node' },
    bundle: true,
    platform: 'node',
    target: 'node22',
    logLevel: 'warning',
  });
  for (const path of COPIED)
    fs.cpSync(join(root, path), join(folder, path), { recursive: true });
  fs.cpSync(join(source, 'README.md'), join(folder, 'README.md'));
  for (const path of Object.values(tarballs))
    fs.cpSync(path, join(folder, 'vendor', basename(path)));
  fs.writeFileSync(
    join(folder, HISTORY_FILE),
    brotliCompressSync(JSON.stringify(readManifestHistory(root)), {
      params: BROTLI,
    }),
  );
  write(CONTENTS_FILE, {
    version,
    tarballs: Object.fromEntries(
      Object.entries(tarballs).map(([plugin, path]) => [
        plugin,
        basename(path),
      ]),
    ),
    sqliteVersion: resolutions['better-sqlite3'],
  } satisfies Contents);
  write('package.json', {
    name,
    version,
    description,
    license,
    bin: { 'agent-workloads-installer': PROGRAM },
    engines: { node: '>=22.19' },
  });
  return { version };
}
