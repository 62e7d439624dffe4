import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ensureHostNode } from '../../../../scripts/lib/hostNode';
import { root } from '../../../../scripts/lib/settings';
import { PLUGIN } from '../../src/app/packageNames';
import { buildInstaller } from '../../src/pack/buildInstaller';

/** Builds the package outside the checkout, with an empty plugin. Tests run it with the oldest Node.js that it supports. */
export async function setup({ provide }) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'installer-'));
  const tarball = join(folder, 'agent-workloads-backstage-plugin-a-1.tgz');
  fs.writeFileSync(tarball, 'a plugin');
  buildInstaller(root, join(folder, 'package'), { [PLUGIN]: tarball });
  provide('installer', [
    await ensureHostNode(),
    join(folder, 'package/bin/main.js'),
  ]);
  return () => fs.rmSync(folder, { recursive: true });
}
