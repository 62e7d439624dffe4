import { lstat, readdir, readFile, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join, relative } from 'node:path';
import { resolveSafeChildPath } from '@backstage/backend-plugin-api';
import { readText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isError, InputError } from '@backstage/errors';
import { globby } from 'globby';
import {
  KUSTOMIZATION_FILES,
  readKustomization,
  withLabels,
} from './kustomization';
import { MAX_BYTES, MAX_FILES, MAX_OBJECTS } from './limits';
import { parseManifests, type Manifest } from './parseManifests';

/** Objects from a workspace. */
export interface WorkspaceObjects {
  manifests: Manifest[];
  /** Namespace of the kustomization, if there is one. */
  namespace?: string;
}

function mergeObjects(parts: readonly WorkspaceObjects[]): WorkspaceObjects {
  const namespaces = new Set(parts.flatMap(({ namespace }) => namespace ?? []));
  if (namespaces.size > 1)
    throw new InputError(
      `The kustomizations name the namespaces ${[...namespaces].join(
        ', ',
      )}; apply them in steps of their own`,
    );
  const [namespace] = namespaces;
  return {
    manifests: parts.flatMap(({ manifests }) => manifests),
    ...(namespace !== undefined && { namespace }),
  };
}

const isGlob = (path: string) => /[*?[\]{}!]/.test(path);
const NAMES_HIDDEN = /(^|[/{,(|])\.[^/]/;
const isManifest = (name: string) => /\.(ya?ml|json)$/i.test(name);

class WorkspaceReader {
  readonly #root: string;
  #files = 0;
  #bytes = 0;
  #objects = 0;

  constructor(root: string) {
    this.#root = root;
  }

  async read(path: string): Promise<WorkspaceObjects> {
    if (isGlob(path)) return this.#readGlob(path);
    const target = await this.#resolve(path, 'path');
    return (await stat(target)).isDirectory()
      ? this.#readFolder(target)
      : { manifests: await this.#readManifestFile(target) };
  }

  async #readGlob(pattern: string): Promise<WorkspaceObjects> {
    if (pattern.length > 256 || pattern.split('/').includes('..'))
      throw new InputError(
        `path "${pattern}" is not a valid pattern for workspace files; use e.g. manifests/**/*.yaml`,
      );
    const names = await globby(pattern, {
      cwd: this.#root,
      onlyFiles: true,
      followSymbolicLinks: false,
      unique: true,
      // Otherwise `!secret.yaml` would apply every other file.
      expandNegationOnlyPatterns: false,
      // Unlike `*`, an exclusion such as `[!s]*` matches hidden files, so they must be named.
      ignore: NAMES_HIDDEN.test(pattern) ? [] : ['**/.*', '**/.*/**'],
    }).catch((error: unknown): string[] => {
      if (isError(error) && error.code === 'ENOTDIR') return [];
      throw error;
    });
    if (names.length === 0)
      throw new InputError(
        `path "${pattern}" matches no file of the workspace; look at the steps before for where they write`,
      );
    const parts: WorkspaceObjects[] = [];
    for (const name of names.sort())
      if (!KUSTOMIZATION_FILES.includes(basename(name)))
        parts.push({
          manifests: await this.#readManifestFile(
            await this.#resolve(name, 'path'),
          ),
        });
    return mergeObjects(parts);
  }

  /** Reads what the folder's kustomization lists. Without a kustomization, reads all manifests in the folder. */
  async #readFolder(
    folder: string,
    ancestors: string[] = [],
  ): Promise<WorkspaceObjects> {
    const names = (await readdir(folder)).sort();
    const kustomization = names.find(name =>
      KUSTOMIZATION_FILES.includes(name),
    );
    if (kustomization)
      return this.#kustomize(join(folder, kustomization), ancestors);
    const parts: WorkspaceObjects[] = [];
    for (const name of names) {
      const path = join(folder, name);
      if (name.startsWith('.')) continue;
      // A link may leave the workspace or form a loop.
      const target = await this.#resolve(this.#toRelativePath(path), 'path');
      if ((await lstat(path)).isDirectory())
        parts.push(await this.#readFolder(target, ancestors));
      else if (isManifest(name) && (await stat(target)).isFile())
        parts.push({ manifests: await this.#readManifestFile(target) });
    }
    return mergeObjects(parts);
  }

  async #kustomize(
    file: string,
    ancestors: string[],
  ): Promise<WorkspaceObjects> {
    const source = this.#toRelativePath(file);
    if (ancestors.includes(file))
      throw new InputError(`${source}: the kustomization includes itself`);
    const { namespace, resources, labels } = readKustomization(
      await this.#readText(file),
      source,
    );
    const parts: WorkspaceObjects[] = [];
    for (const resource of resources) {
      const path = relative(this.#root, join(dirname(file), resource));
      const target = await this.#resolve(path, `${source}: the resource`);
      if (!(await stat(target)).isDirectory()) {
        parts.push({ manifests: await this.#readManifestFile(target) });
        continue;
      }
      if (!(await this.#isKustomized(target)))
        throw new InputError(
          `${source}: the resource ${resource} is a folder without a kustomization.yaml; kustomize takes none of that kind`,
        );
      parts.push(await this.#readFolder(target, [...ancestors, file]));
    }
    const found = mergeObjects([
      ...parts,
      ...(namespace === undefined ? [] : [{ manifests: [], namespace }]),
    ]);
    return {
      ...found,
      manifests: found.manifests.map(manifest => withLabels(manifest, labels)),
    };
  }

  async #isKustomized(folder: string): Promise<boolean> {
    const names = await readdir(folder);
    return names.some(name => KUSTOMIZATION_FILES.includes(name));
  }

  async #readManifestFile(file: string): Promise<Manifest[]> {
    const found = parseManifests(
      await this.#readText(file),
      this.#toRelativePath(file),
    );
    this.#countObjects(found.length);
    return found;
  }

  async #readText(file: string): Promise<string> {
    this.#files += 1;
    this.#bytes += (await stat(file)).size;
    if (this.#files > MAX_FILES)
      throw new InputError(
        `There are more than ${MAX_FILES} files; apply them in several steps`,
      );
    if (this.#bytes > MAX_BYTES)
      throw new InputError(
        `${this.#toRelativePath(
          file,
        )}: the files up to here have more than ${MAX_BYTES} bytes; apply them in several steps`,
      );
    const read = readText(await readFile(file));
    if ('text' in read) return read.text;
    throw new InputError(`${this.#toRelativePath(file)}: ${read.problem}`);
  }

  #countObjects(objects: number): void {
    this.#objects += objects;
    if (this.#objects > MAX_OBJECTS)
      throw new InputError(
        `There are more than ${MAX_OBJECTS} objects; apply them in several steps`,
      );
  }

  /** The real path. `resolveSafeChildPath` follows links and refuses those that leave the workspace. */
  async #resolve(path: string, what: string): Promise<string> {
    try {
      return await realpath(resolveSafeChildPath(this.#root, path));
    } catch (error) {
      if (isError(error) && error.code === 'ENOENT')
        throw new InputError(
          `${what} "${path}" does not exist in the workspace; look at the steps before for where they write`,
        );
      throw new InputError(
        `${what} "${path}" leads out of the workspace; name a file or folder in it`,
      );
    }
  }

  #toRelativePath(file: string): string {
    return relative(this.#root, file) || '.';
  }
}

/** Reads the objects from files, folders and globs of a task's workspace. Never reads outside of it. */
export async function readWorkspace(
  workspacePath: string,
  paths: readonly string[],
): Promise<WorkspaceObjects> {
  const reader = new WorkspaceReader(await realpath(workspacePath));
  const parts: WorkspaceObjects[] = [];
  for (const path of paths) parts.push(await reader.read(path));
  return mergeObjects(parts);
}
