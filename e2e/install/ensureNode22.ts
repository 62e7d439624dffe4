import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { NODE_PACKAGE } from '../../scripts/lib/toolchain';
import { root } from './createPortal';

/** Returns the path of Node.js 22. The first call downloads it. */
export async function ensureNode22(): Promise<string> {
  const folder = join(root, '.tools/node-22');
  const node = join(folder, 'node_modules/node/bin/node');
  if (!existsSync(node))
    await promisify(execFile)('npm', [
      'install',
      `--prefix=${folder}`,
      '--no-audit',
      '--no-fund',
      `node@npm:${NODE_PACKAGE}@22`,
    ]);
  return node;
}
