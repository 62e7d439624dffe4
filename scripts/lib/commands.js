'use strict';
const { spawn } = require('node:child_process');
const fs = require('node:fs');
const { dirname } = require('node:path');
const { root } = require('./settings');

/** A failed command. `output` has the end of its output. */
class CommandError extends Error {
  constructor(message, { output, summary }) {
    super(message);
    this.name = 'CommandError';
    this.output = output;
    this.summary = summary;
  }
}

const ENDS = [
  [
    /ENOSPC|No space left on device/,
    'The disk is full. Free some space (`df -h`) and try again.',
  ],
  [
    // Tests print such errors too. Only yarn and npm speak of registries.
    /(YN0001|npm (error|ERR!)).*(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT|network)/i,
    'A package registry could not be reached. Check the network, a proxy, and the registry settings of npm and yarn.',
  ],
  [
    /cannot open shared object file/,
    'A shared library is missing on this machine; its name is above. Install the package that holds it (Debian: `apt-file search NAME`).',
  ],
  [
    /MODULE_NOT_FOUND/,
    'A module is missing, and the full output names it. If it is a package, delete node_modules and try again.',
  ],
  [
    /Migration table is already locked/,
    'An earlier start was interrupted during a migration. If no other portal is starting, run `UPDATE knex_migrations_lock SET is_locked = 0` in the database of the plugin named above. If that was its first start, drop the database instead.',
  ],
  [
    /lockfile would have been modified|YN0028/,
    'yarn.lock does not belong to the package.json files. Run `yarn install` and commit the lockfile.',
  ],
];

/** Explains a known failure in one sentence. */
const hintFor = output => ENDS.find(([pattern]) => pattern.test(output))?.[1];

const tail = (text, lines) =>
  text.trimEnd().split('\n').slice(-lines).join('\n');

/**
 * The end of what a program printed, with an explanation of a known failure.
 * @param {string} output
 */
const lastWords = output =>
  [tail(output, 15) || '(none)', hintFor(output)].filter(Boolean).join('\n');

/**
 * Runs a command until it ends. Writes its output to a file, and adds it to the error if the command fails.
 *
 * @param {{ env?: object, cwd?: string, logFile: string, onLine?: (line: string) => void, signal?: AbortSignal }} options
 */
function run(command, args, { env, cwd = root, logFile, onLine, signal }) {
  fs.mkdirSync(dirname(logFile), { recursive: true });
  const log = fs.createWriteStream(logFile);
  let output = '';
  // On a full disk, the command fails too, and its error needs this cause.
  log.on('error', error => {
    output += `\nFailed to write ${logFile}: ${error.message}\n`;
  });
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, {
      cwd,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true, // On Ctrl-C, this process ends the whole group itself.
    });
    const kill = () => {
      try {
        process.kill(-child.pid, 'SIGTERM');
      } catch {
        // the process has already ended
      }
    };
    signal?.addEventListener('abort', kill, { once: true });
    const take = chunk => {
      log.write(chunk);
      output = (output + chunk).slice(-64 * 1024);
      const line = String(chunk).trim().split('\n').pop();
      if (line) onLine?.(line);
    };
    child.stdout.on('data', take);
    child.stderr.on('data', take);
    child.on('error', reject);
    child.on('close', (code, signalName) => {
      signal?.removeEventListener('abort', kill);
      log.end();
      if (code === 0) {
        resolve(output);
        return;
      }
      const how = signalName
        ? `was ended by ${signalName}`
        : `failed (${code})`;
      const hint = hintFor(output);
      const call = [command, ...args].join(' ').slice(0, 200);
      const summary = [
        `\`${call}\` ${how}. All of its output: ${logFile}`,
        ...(hint ? [hint] : []),
      ].join('\n');
      const message = `${tail(output, 25)}\n${summary}`;
      reject(new CommandError(message, { output, summary }));
    });
  });
}

module.exports = { CommandError, lastWords, run };
