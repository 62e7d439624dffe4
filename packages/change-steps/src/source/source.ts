import { symlink, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { type Environment, workPath } from '../environment';
import { readJson } from '../files';
import { Git } from '../git/Git';

const sourceSchema = z.object({
  repository: z.string(),
  baseBranch: z.string(),
  baseCommit: z.string().regex(/^[0-9a-f]{40}$/),
  /** Empty for the repository's root. */
  folder: z.string(),
});

export type Source = z.infer<typeof sourceSchema>;

export const readSource = (environment: Environment): Promise<Source> =>
  readJson(workPath(environment, 'source.json'), sourceSchema);

/** A new bare repository with the base commit, which is also in its index. */
export async function openSource(
  environment: Environment,
  { baseCommit }: Source,
): Promise<Git> {
  const git = await Git.init(environment);
  const pack = join(git.directory, 'objects/pack/pack-source.pack');
  await symlink(resolve(workPath(environment, 'source.pack')), pack);
  await writeFile(join(git.directory, 'shallow'), `${baseCommit}\n`);
  await git.run(['index-pack', pack]);
  await git.run(['read-tree', baseCommit]);
  return git;
}
