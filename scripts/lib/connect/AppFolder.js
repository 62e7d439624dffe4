// @ts-check
'use strict';
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { join } = require('node:path');
const { SECRETS_FILE, parseVariables, withVariables } = require('./secrets');
const { keepLineEnds } = require('./text');

/** @typedef {import('./secrets').Variables} Variables */

/** The folder with a Backstage's config. Edits stay in memory until `save`. */
class AppFolder {
  /** @type {Map<string, string>} */
  edits = new Map();

  /** @param {string} path */
  constructor(path) {
    this.path = path;
    this.names = fs.existsSync(path) ? fs.readdirSync(path).sort() : [];
    this.configFiles = this.names.filter(name =>
      /^app-config.*\.ya?ml$/.test(name),
    );
  }

  /** @type {(file: string) => string} */
  readSaved(file) {
    const path = join(this.path, file);
    return fs.statSync(path, { throwIfNoEntry: false })?.isFile()
      ? fs.readFileSync(path, 'utf8')
      : '';
  }

  /** @type {(file: string) => string} */
  read(file) {
    return this.edits.get(file) ?? this.readSaved(file);
  }

  /** @type {(file: string, change: (text: string) => string) => void} */
  edit(file, change) {
    this.edits.set(file, change(this.read(file)));
  }

  /** @type {(pattern: string, file?: string) => void} */
  ignore(pattern, file = '.gitignore') {
    this.edit(
      file,
      keepLineEnds(text =>
        text.split('\n').includes(pattern)
          ? text
          : `${text.replace(/[^\n]$/, '$&\n')}${pattern}\n`,
      ),
    );
  }

  /** @type {() => Array<[file: string, before: string, after: string]>} */
  listChanges() {
    return [...this.edits].flatMap(([file, after]) => {
      const before = this.readSaved(file);
      return before === after ? [] : [[file, before, after]];
    });
  }

  /**
   * The variables of this shell and of the `.env` files, except those of templates such as `.env.example`.
   * @type {() => Variables}
   */
  readVariables() {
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

  /** @type {(file: string) => boolean} */
  isTracked(file) {
    const args = ['ls-files', '--error-unmatch', file];
    return spawnSync('git', args, { cwd: this.path }).status === 0;
  }

  /** Keeps the file of secrets out of Git and of images. */
  protectSecrets() {
    if (this.isTracked(SECRETS_FILE))
      throw new Error(
        `Git tracks ${SECRETS_FILE}, which would get secrets. Run \`git rm --cached ${SECRETS_FILE}\`, and then this command again.`,
      );
    this.ignore(SECRETS_FILE);
    if (this.names.includes('.dockerignore'))
      this.ignore(SECRETS_FILE, '.dockerignore');
  }

  /**
   * Writes the secrets before the config that refers to them, because a later run won't generate those keys.
   * @type {(secrets: Variables) => void}
   */
  save(secrets) {
    const changes = this.listChanges();
    fs.mkdirSync(this.path, { recursive: true });
    /** @type {(isIgnoreFile: boolean) => void} */
    const write = isIgnoreFile => {
      for (const [file, , after] of changes)
        if (file.endsWith('ignore') === isIgnoreFile)
          fs.writeFileSync(join(this.path, file), after);
    };
    write(true);
    if (Object.keys(secrets).length > 0) {
      const path = join(this.path, SECRETS_FILE);
      if (fs.existsSync(path)) fs.chmodSync(path, 0o600);
      const text = withVariables(this.read(SECRETS_FILE), secrets);
      fs.writeFileSync(path, text, { mode: 0o600 });
    }
    write(false);
  }
}

module.exports = { AppFolder };
