import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { StepError } from '../StepError';
import type { Git } from './Git';
import { formatPaths } from './paths';

const MAX_FILES = 300;
/** The most that the gate shows. */
const MAX_KIB = 8192;
const RAW = /:(\d+) (\d+) (\w+) (\w+) (?:R\d+\0([^\0]+)|\w)\0([^\0]+)\0/g;

/** A changed file, before or after the change. */
export interface Version {
  path: string;
  mode: string;
  id: string;
}

export interface Diff {
  patch: Buffer;
  /** Each changed file before and after the change. */
  files: Array<[Version, Version]>;
  tree: string;
  /** Such as "2 files changed, 1 insertion(+)". */
  counts: string;
}

export async function readPatch(file: string): Promise<Buffer> {
  const kib = Math.ceil((await stat(file)).size / 1024);
  if (kib <= MAX_KIB) return readFile(file);
  throw new StepError(
    `The diff has ${kib} KiB, and the limit is ${MAX_KIB} KiB with lockfiles and generated files. Split the change, or leave out generated and binary files.`,
  );
}

/** Compares the index with the base. A bare repository reads no attributes, so none can hide text as binary. */
export async function diffIndex(git: Git, base: string): Promise<Diff> {
  const tree = await git.text(['write-tree']);
  const diff = (...options: string[]) =>
    git.run(['diff-tree', '-r', '--find-renames', ...options, base, tree]);
  const files = [...(await diff('-z')).toString('latin1').matchAll(RAW)].map(
    ([, oldMode = '', mode = '', oldId = '', id = '', oldPath, path = '']): [
      Version,
      Version,
    ] => [
      { path: oldPath ?? path, mode: oldMode, id: oldId },
      { path, mode, id },
    ],
  );
  if (files.length > MAX_FILES) {
    const paths = formatPaths(files.flat().map(({ path }) => path));
    throw new StepError(
      `The diff has ${files.length} files, and the limit is ${MAX_FILES}. Split the change, or add generated files to .gitignore. It changes ${paths}.`,
    );
  }
  const file = join(git.directory, 'change.patch');
  await diff('--binary', '--full-index', `--output=${file}`);
  const counts = (await diff('--shortstat')).toString().trim();
  return { patch: await readPatch(file), files, tree, counts };
}
