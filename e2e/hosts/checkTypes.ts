import {
  cp,
  readdir,
  readFile,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { join } from 'node:path';
import { ROOT, type Workspace } from './Workspace';

/** Compiles the plugins' source against a host's packages, which finds newer APIs even in code that no test reaches. */
export async function checkTypes(
  workspace: Workspace,
  host: string,
): Promise<string> {
  const folder = join(host, 'source');
  const plugins = join(workspace.clone, 'plugins');
  await rm(folder, { recursive: true, force: true });
  for (const plugin of await readdir(plugins)) {
    for (const part of ['src', 'package.json'])
      await cp(join(plugins, plugin, part), join(folder, plugin, part), {
        recursive: true,
      });
    // The installed plugin has its own copy of each library of which the host has another version.
    const { name }: { name: string } = JSON.parse(
      await readFile(join(plugins, plugin, 'package.json'), 'utf8'),
    );
    await symlink(
      join(host, 'node_modules', name, 'node_modules'),
      join(folder, plugin, 'node_modules'),
    );
  }
  await writeFile(
    join(folder, 'tsconfig.json'),
    JSON.stringify({
      extends: join(ROOT, 'tsconfig.json'),
      include: ['*/src/index.ts', '*/src/alpha.tsx', '*/src/**/*.d.ts'],
      compilerOptions: {
        rootDir: '.',
        noEmit: true,
        emitDeclarationOnly: false,
        declaration: false,
        incremental: false,
        types: ['node'],
        noUncheckedSideEffectImports: false,
        // The packed declarations leave out internal exports.
        paths: { '@agent-workloads/backstage-plugin-*': ['./*/src'] },
      },
    }),
  );
  const errors = await workspace.run(
    `node "${ROOT}/node_modules/typescript-native/bin/tsc" --pretty false 2>&1 || true`,
    folder,
  );
  // The older createFrontendPlugin sorts extensions in its return type, which exceeds the compiler's depth limit.
  return errors.replace(/^.*alpha\.tsx.* TS2589: .*\n/m, '');
}
