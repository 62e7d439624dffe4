import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** Raises an app's Backstage packages to their latest versions, for releases that have no `create-app` yet. */
export async function raiseBackstage(folder: string): Promise<void> {
  for (const workspace of ['.', 'packages/app', 'packages/backend']) {
    const file = join(folder, workspace, 'package.json');
    const manifest = JSON.parse(await readFile(file, 'utf8'));
    for (const ranges of [manifest.dependencies, manifest.devDependencies])
      for (const name of Object.keys(ranges ?? {})) {
        if (!name.startsWith('@backstage/')) continue;
        const { stdout } = await promisify(execFile)('npm', [
          'view',
          name,
          'version',
        ]);
        ranges[name] = `^${stdout.trim()}`;
      }
    await writeFile(file, `${JSON.stringify(manifest, null, 2)}\n`);
  }
}

/** The Backstage packages that the second lockfile has in a new version, beside one that the first already had. */
export function findSecondCopies(before: string, after: string): string[] {
  const list = (lockfile: string): string[] =>
    lockfile.match(/(?<=resolution: ")@backstage\/[^"]+/g) ?? [];
  const had = list(before);
  const getName = (resolution: string) => resolution.split('@npm:')[0];
  return list(after).filter(
    one => !had.includes(one) && had.map(getName).includes(getName(one)),
  );
}
