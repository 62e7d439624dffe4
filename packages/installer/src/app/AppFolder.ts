import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { join } from 'node:path';
import { getErrorMessage } from '../text';
import type { PackageJson } from './packageNames';
import {
  parseVariables,
  SECRETS_FILE,
  type Variables,
  withVariables,
} from './secrets';
import { withLineEndings } from './withLineEndings';

const BYTE_ORDER_MARK = '\uFEFF';

/**
 * The folder of a Backstage. Edits stay in memory until `save`. They see no byte-order mark and only LF, and the saved
 * file gets its own back.
 */
export class AppFolder {
  readonly path: string;
  readonly names: string[];
  readonly configFiles: string[];
  readonly #edits = new Map<string, string>();

  constructor(path: string) {
    this.path = path;
    this.names = this.list('.');
    this.configFiles = this.names.filter(name =>
      /^app-config.*\.ya?ml$/.test(name),
    );
  }

  /** The names in a folder. Empty if there is none. */
  list(folder: string): string[] {
    const path = join(this.path, folder);
    return fs.statSync(path, { throwIfNoEntry: false })?.isDirectory()
      ? fs.readdirSync(path).sort()
      : [];
  }

  /** Empty if there is no such file. */
  read(file: string): string {
    return this.#edits.get(file) ?? this.#readSaved(file);
  }

  /** Works for a file in any encoding. */
  mentions(file: string, text: string): boolean {
    return this.#readRaw(file).includes(text);
  }

  readJson(file: string): PackageJson {
    try {
      return JSON.parse(this.read(file));
    } catch (error) {
      throw new Error(`${file} is not valid JSON: ${getErrorMessage(error)}`);
    }
  }

  edit(file: string, change: (text: string) => string): void {
    this.#edits.set(file, change(this.read(file)));
  }

  /** Keeps the file's indentation, and its whole text if nothing changes. */
  editJson(file: string, change: (json: PackageJson) => PackageJson): void {
    const before = this.readJson(file);
    const after = change(before);
    if (JSON.stringify(after) === JSON.stringify(before)) return;
    this.edit(file, text => {
      const indent = /^[ \t]+(?=")/m.exec(text)?.[0] ?? 2;
      return (
        JSON.stringify(after, null, indent) + text.slice(text.trimEnd().length)
      );
    });
  }

  ignore(pattern: string, file = '.gitignore'): void {
    this.edit(file, text =>
      text.split('\n').includes(pattern)
        ? text
        : `${text.replace(/[^\n]$/, '$&\n')}${pattern}\n`,
    );
  }

  listChanges(): Array<[file: string, before: string, after: string]> {
    return [...this.#edits].flatMap(([file, after]) => {
      const before = this.#readSaved(file);
      return before === after ? [] : [[file, before, after]];
    });
  }

  /** The variables of this shell and of the `.env` files, except those of templates such as `.env.example`. */
  readVariables(): Variables {
    const files = this.names.filter(
      name => /^\.env/.test(name) && !/example|sample|template/.test(name),
    );
    return Object.assign(
      {},
      process.env,
      ...[...files, '.env', SECRETS_FILE].map(file =>
        parseVariables(this.read(file)),
      ),
    );
  }

  isTracked(file: string): boolean {
    const args = ['ls-files', '--error-unmatch', file];
    return spawnSync('git', args, { cwd: this.path }).status === 0;
  }

  /** Keeps a file with secrets out of Git and of images. */
  protect(file: string, pattern = file): void {
    if (this.isTracked(file))
      throw new Error(
        `Git tracks ${file}, which would get secrets. Run \`git rm --cached ${file}\`, and then this command again.`,
      );
    this.ignore(pattern);
    if (this.names.includes('.dockerignore'))
      this.ignore(pattern, '.dockerignore');
  }

  /**
   * Writes the secrets before the config that refers to them, because a later run won't generate those keys.
   * `privateFiles` has the new text of other files with secrets.
   */
  save(secrets: Variables, privateFiles: Record<string, string> = {}): void {
    const { ignoreFiles = [], others = [] } = Object.groupBy(
      this.listChanges(),
      ([file]) => (file.endsWith('ignore') ? 'ignoreFiles' : 'others'),
    );
    const hidden = { ...privateFiles };
    if (Object.keys(secrets).length > 0)
      hidden[SECRETS_FILE] = withVariables(this.read(SECRETS_FILE), secrets);
    fs.mkdirSync(this.path, { recursive: true });
    for (const [file, , after] of ignoreFiles) this.#write(file, after);
    for (const [file, text] of Object.entries(hidden)) {
      const path = join(this.path, file);
      if (fs.existsSync(path)) fs.chmodSync(path, 0o600);
      this.#write(file, text, 0o600);
    }
    for (const [file, , after] of others) this.#write(file, after);
  }

  #readRaw(file: string): string {
    const path = join(this.path, file);
    return fs.statSync(path, { throwIfNoEntry: false })?.isFile()
      ? fs.readFileSync(path, 'utf8')
      : '';
  }

  #readSaved(file: string): string {
    const text = this.#readRaw(file);
    // What isn't UTF-8 would be damaged when it is written again.
    if (/[\0\uFFFD]/.test(text))
      throw new Error(`${file} is not UTF-8 text. Save it as UTF-8.`);
    return text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
  }

  #write(file: string, text: string, mode?: number): void {
    const saved = this.#readRaw(file);
    const mark = saved.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : '';
    const lines = withLineEndings(text, saved.slice(mark.length));
    fs.writeFileSync(join(this.path, file), mark + lines, { mode });
  }
}
