import { readdir, rename, rm, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createFolder, type Environment } from '../environment';
import { diffIndex } from '../git/diffIndex';
import { Git } from '../git/Git';
import { formatPaths, joinPaths, splitPaths } from '../git/paths';
import { openSource, type Source } from '../source/source';
import { StepError } from '../StepError';

/** The mode and content hash of each file that is tracked or not ignored, by path. */
type Fingerprints = Map<string, string>;

/** An ordinary checkout for the agent. Once the agent has run, its `.git` is never read again. */
export class WorkTree {
  static async create(
    environment: Environment,
    source: Source,
  ): Promise<WorkTree> {
    const root = createFolder(environment, 'repository');
    const git = await openSource(environment, source);
    const branch = `refs/heads/${source.baseBranch}`;
    await git.run(['update-ref', branch, source.baseCommit]);
    await git.run(['symbolic-ref', 'HEAD', branch]);
    await git.run(['config', 'core.bare', 'false']);
    const env = { GIT_WORK_TREE: root };
    await git.run(['checkout-index', '--all', '--index'], { env });
    const before = await takeFingerprints(git, root, source);
    await rename(git.directory, join(root, '.git'));
    return new WorkTree(environment, source, root, before);
  }

  private constructor(
    private readonly environment: Environment,
    private readonly source: Source,
    readonly root: string,
    private readonly before: Fingerprints,
  ) {}

  /** Call this only before the agent runs. Returns whether the patch still applies. */
  tryApply(file: string): Promise<boolean> {
    const env = { GIT_WORK_TREE: this.root };
    return new Git(this.environment, join(this.root, '.git'))
      .run(['apply', '--index', '--whitespace=nowarn', file], { env })
      .then(
        () => true,
        () => false,
      );
  }

  /** Adds only the files whose bytes changed. Git would also fix the line endings of untouched ones. */
  async diff(print: (text: string) => void): Promise<Buffer> {
    const { before, root, source } = this;
    const git = await openSource(this.environment, source);
    await refuseNestedRepositories(git, root, before);
    const after = await takeFingerprints(git, root, source);
    const update = (option: string, paths: string[]) =>
      git.run(['update-index', option, '-z', '--stdin'], {
        env: { GIT_WORK_TREE: root },
        input: joinPaths(paths),
      });
    const deleted = [...before.keys()].filter(path => !after.has(path));
    await update('--force-remove', deleted);
    await update(
      '--add',
      [...after.keys()].filter(path => after.get(path) !== before.get(path)),
    );
    const ignored = await listIgnoredFiles(git, root);
    if (ignored)
      print(`Left out because .gitignore matches them: ${ignored}\n`);
    return (await diffIndex(git, source.baseCommit)).patch;
  }
}

async function takeFingerprints(
  git: Git,
  root: string,
  { baseCommit }: Source,
): Promise<Fingerprints> {
  const info = join(git.directory, 'info');
  const env = { GIT_WORK_TREE: root, GIT_INDEX_FILE: join(info, 'index') };
  await mkdir(info);
  const unconverted = '* -text -ident -filter !working-tree-encoding\n';
  await writeFile(join(info, 'attributes'), unconverted);
  await git.run(['read-tree', baseCommit], { env });
  await git.run(['add', '--all'], { env });
  const entries = splitPaths(await git.run(['ls-files', '-sz'], { env }));
  await rm(info, { recursive: true });
  return new Map(entries.map(one => [one.slice(one.indexOf('\t') + 1), one]));
}

/** `git add --force` has no effect, because the agent's index is never read. */
async function listIgnoredFiles(git: Git, root: string): Promise<string> {
  const ignored = await git.run(
    ['ls-files', '-oiz', '--directory', '--exclude-standard'],
    { env: { GIT_WORK_TREE: root } },
  );
  return formatPaths(splitPaths(ignored));
}

/** Git would drop the files in these folders silently, or run itself there with the agent's config. */
async function refuseNestedRepositories(
  git: Git,
  root: string,
  before: Fingerprints,
): Promise<void> {
  const added = await git.run(['ls-files', '-oz', '--exclude-standard'], {
    env: { GIT_WORK_TREE: root },
  });
  const nested = splitPaths(added).filter(path => path.endsWith('/'));
  for (const [path, entry] of before) {
    if (!entry.startsWith('160000')) continue;
    const folder = [Buffer.from(`${root}/`), Buffer.from(path, 'latin1')];
    const files = await readdir(Buffer.concat(folder)).catch(() => []);
    if (files.length > 0) nested.push(path);
  }
  if (nested.length === 0) return;
  const paths = formatPaths(nested);
  throw new StepError(
    `Submodules and nested repositories can't be changed: ${paths}. Leave them out of the change.`,
  );
}
