import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { chooseVersion } from './chooseVersion';
import { ROOT, type Workspace } from './Workspace';

export interface Host {
  name: string;
  /** A Backstage release that has a file in `versions/`. */
  release: string;
  /**
   * How the host gets the plugins:
   * - `pinned`: from their tarballs, with only the release's own Backstage packages
   * - `added`: as `yarn add` installs them in an existing app, with newer copies of some libraries
   * - `exported`: as dynamic plugins, which must find their Backstage packages in the host
   */
  plugins: 'pinned' | 'added' | 'exported';
}

/** RHDH's backend has all of these. List no others, or the host would provide libraries that RHDH lacks. */
const BACKEND_PLUGINS = [
  '@backstage/plugin-auth-backend',
  '@backstage/plugin-catalog-backend',
  '@backstage/plugin-catalog-backend-module-scaffolder-entity-model',
  '@backstage/plugin-scaffolder-backend',
  '@backstage/plugin-search-backend',
];
const LIBRARIES = [
  '@backstage/backend-defaults',
  '@backstage/backend-plugin-api',
  '@backstage/config',
  '@backstage/core-components',
  '@backstage/frontend-defaults',
  '@backstage/frontend-plugin-api',
  '@backstage/plugin-app-react',
  '@backstage/plugin-auth-node',
  '@backstage/plugin-catalog',
  '@backstage/plugin-catalog-react',
];
const LOADER = '@backstage/backend-dynamic-feature-service';
/** RHDH has the signals library only as a dependency of the user settings. */
const RHDH_PACKAGES = [LOADER, '@backstage/plugin-user-settings-backend'];

type Versions = Record<string, string>;

const readJson = async <T>(...path: string[]): Promise<T> =>
  JSON.parse(await readFile(join(...path), 'utf8'));

/** Installs a small Backstage with the plugins, and returns its folder. */
export async function installHost(
  workspace: Workspace,
  { release, plugins }: Host,
): Promise<string> {
  const folder = join(workspace.folder, `${release}-${plugins}`);
  const isDynamic = plugins === 'exported';
  const versions = await readJson<Versions>(
    __dirname,
    `versions/${release}.json`,
  );
  await cp(join(__dirname, 'portal'), folder, { recursive: true });
  await cp(await workspace.packPlugins(), join(folder, 'vendor'), {
    recursive: true,
  });
  const { resolutions } = await readJson<{ resolutions: Versions }>(
    folder,
    'vendor/resolutions.json',
  );
  const ours = isDynamic
    ? []
    : Object.keys(resolutions).filter(name =>
        name.startsWith('@agent-workloads/'),
      );
  const theirs = [
    ...BACKEND_PLUGINS,
    ...LIBRARIES,
    ...(isDynamic ? RHDH_PACKAGES : []),
  ];
  // An app's lockfile pins only the ranges that the app already uses.
  for (const [name, version] of Object.entries(versions))
    resolutions[plugins === 'added' ? `${name}@npm:^${version}` : name] =
      chooseVersion(name, version);
  const frontend = await readJson<{ devDependencies: Versions }>(
    ROOT,
    'plugins/agent-workloads/package.json',
  );
  const dependencies = Object.fromEntries([
    ...ours.map(name => [name, '*']),
    ...theirs.map(name => [name, `^${versions[name]}`]),
    ...Object.entries(frontend.devDependencies).filter(([name]) =>
      /^(react|@types\/)/.test(name),
    ),
    ['@module-federation/runtime', '~2.9.0'],
    ['@types/react-dom', '^18'],
    ['better-sqlite3', '*'],
  ]);
  await writeFile(
    join(folder, 'package.json'),
    JSON.stringify({ name: 'host', dependencies, resolutions }),
  );
  // Other packages keep the repository's versions, so that their new releases don't change the result.
  await cp(join(ROOT, 'yarn.lock'), join(folder, 'yarn.lock'));
  await workspace.run('yarn install --mode=skip-build', folder);
  if (plugins !== 'added') await assertPinned(folder, versions);
  if (isDynamic)
    await unpackExports(workspace, join(folder, 'dynamic-plugins'));

  const features = [
    ...BACKEND_PLUGINS,
    ...ours.filter(name => name.includes('-backend')),
  ].map(name => `require('${name}').default`);
  if (isDynamic)
    features.push(`require('${LOADER}').dynamicPluginsFeatureLoader`);
  await writeFile(
    join(folder, 'main.ts'),
    [
      "import { backend } from './backend';",
      ...features.map(feature => `backend.add(${feature});`),
      'backend.start().catch(error => { console.error(error); process.exit(1); });',
    ].join('\n'),
  );
  return folder;
}

async function assertPinned(folder: string, versions: Versions): Promise<void> {
  const lockfile = await readFile(join(folder, 'yarn.lock'), 'utf8');
  const installed =
    lockfile.match(/(?<=resolution: ")@backstage\/[^@]+/g) ?? [];
  const unpinned = installed.filter(name => !(name in versions));
  if (unpinned.length > 0)
    throw new Error(
      `Add the release's versions of ${unpinned.join(
        ', ',
      )} to e2e/hosts/versions.`,
    );
}

async function unpackExports(
  workspace: Workspace,
  folder: string,
): Promise<void> {
  const tarballs = await workspace.exportPlugins();
  await rm(folder, { recursive: true, force: true });
  for (const file of await readdir(tarballs)) {
    const target = join(folder, file.replace(/\.tgz$/, ''));
    await mkdir(target, { recursive: true });
    await workspace.run(
      `tar -xzf "${join(tarballs, file)}" --strip-components=1`,
      target,
    );
  }
}
