import { execFile } from 'node:child_process';
import { cp, mkdir, mkdtemp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);
export const root = join(import.meta.dirname, '../..');
/** `npm run pack` writes them. */
export const tarballs = join(root, 'tarballs');

/** Creates a Backstage that has our tarballs in its node_modules, and returns its folder. Node finds their dependencies in the repository's. */
export async function createPortal(): Promise<string> {
  const portal = await mkdtemp(join(root, '.agent-workloads-portal-'));
  await cp(join(import.meta.dirname, 'portal'), portal, { recursive: true });
  const { resolutions }: { resolutions: Record<string, string> } = JSON.parse(
    await readFile(join(tarballs, 'resolutions.json'), 'utf8'),
  );
  for (const [name, source] of Object.entries(resolutions)) {
    const file = /^file:\.\/vendor\/(.*)$/.exec(source)?.[1];
    if (!file) continue; // a pin that Backstage needs
    const target = join(portal, 'node_modules', name);
    await mkdir(target, { recursive: true });
    await run('tar', [
      '-xzf',
      join(tarballs, file),
      '--strip-components=1',
      '-C',
      target,
    ]);
  }
  return portal;
}
