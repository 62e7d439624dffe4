import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { devNull } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { parse } from 'yaml';
import { hasGit } from '../../../scripts/lib/product';
import { inRoot } from '../../../scripts/lib/settings';
import { EMBEDDED } from './config';

const SAMPLES = 'examples/components';

const getFolder = (dataDir: string) => join(dataDir, 'repositories');
/** A comma would split the list of allowed repositories. */
const getUrl = (dataDir: string) =>
  pathToFileURL(getFolder(dataDir)).href.replaceAll(',', '%2C');
const readSample = (file: string) => readFile(inRoot(SAMPLES, file), 'utf8');

/** What differs from the example environment. */
export async function getSampleChangeValues(
  dataDir: string,
): Promise<{ namespace: string }> {
  return {
    ...parse(await readSample('environment.yaml')),
    namespace: EMBEDDED.changeNamespace,
    changeImage: EMBEDDED.changeImage,
    allowedRepositories: getUrl(dataDir),
  };
}

/** Creates a bare repository with one commit. It gets its name last, so an interrupted start leaves no empty one. */
async function createRepository(path: string, files: Record<string, string>) {
  const draft = `${path}.draft`;
  await rm(draft, { recursive: true, force: true });
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(draft, name)), { recursive: true });
    await writeFile(join(draft, name), text);
  }
  // The user's own config could sign the commit or run hooks.
  const env = { PATH: process.env.PATH, GIT_CONFIG_SYSTEM: devNull };
  const git = (...args: string[]) =>
    promisify(execFile)('git', args, { cwd: draft, env });
  await git('init', '--initial-branch=main');
  await git('add', '.');
  await git(
    '-c',
    'user.name=Petra Lind',
    '-c',
    'user.email=petra@example.com',
    'commit',
    '--message=Initial commit',
  );
  await git('config', 'core.bare', 'true');
  await rename(join(draft, '.git'), path);
  await rm(draft, { recursive: true });
}

/** Creates the sample repositories that don't exist, and their catalog file. Returns false if Git is missing. */
export async function createSampleRepositories(
  dataDir: string,
): Promise<boolean> {
  const folder = getFolder(dataDir);
  await mkdir(folder, { recursive: true });
  if (!hasGit()) return false;
  const repositories: Record<string, Record<string, string>> = parse(
    await readSample('repositories.yaml'),
  );
  for (const [name, files] of Object.entries(repositories))
    if (!existsSync(join(folder, name)))
      await createRepository(join(folder, name), files);
  const entities = await readSample('entities.yaml');
  await writeFile(
    join(folder, 'catalog-info.yaml'),
    entities.replaceAll('REPOSITORIES_URL', () => getUrl(dataDir)),
  );
  return true;
}
