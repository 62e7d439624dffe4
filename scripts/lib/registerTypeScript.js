// @ts-check
'use strict';
/**
 * For `node --require`: runs TypeScript as Backstage's `nodeTransform.cjs` does, but transpiles only the files that have
 * changed since the last start.
 */
const { hash } = require('node:crypto');
const fs = require('node:fs');
const { enableCompileCache, setSourceMapsSupport } = require('node:module');
const { join } = require('node:path');
const { version } = require('@swc/core/package.json');
const { addHook } = require('pirates');
const { inRoot } = require('./settings');

const CACHE_DIR = inRoot('node_modules/.cache/agent-workloads/code');

/** @type {import('@swc/core').Options} */
const OPTIONS = {
  swcrc: false,
  sourceMaps: 'inline',
  inlineSourcesContent: false,
  module: { type: 'commonjs' },
  jsc: { target: 'es2024', parser: { syntax: 'typescript' } },
};

/** @type {(file: string) => string | undefined} */
function readEntry(file) {
  try {
    return fs.readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}

/** @type {(file: string, text: string) => void} */
function writeEntry(file, text) {
  // Several processes may load the same file at once.
  const draft = `${file}.${process.pid}`;
  try {
    fs.mkdirSync(CACHE_DIR, { recursive: true });
    fs.writeFileSync(draft, text);
    fs.renameSync(draft, file);
  } catch {
    // A cache that is read-only, or belongs to another user, only costs time.
  }
}

/** @type {(source: string, filename: string) => string} */
function transpile(source, filename) {
  const { transformSync } = require('@swc/core');
  try {
    return transformSync(source, { ...OPTIONS, filename }).code;
  } catch (cause) {
    // SWC names the line, but its own stack would push that out of the log's end, which `npm start` prints.
    const message = String(cause).replace(/\s*Caused by:.*/s, '');
    throw Object.assign(new SyntaxError(message), { stack: message });
  }
}

/** @type {(source: string, filename: string) => string} */
function transpileIfChanged(source, filename) {
  // One entry for each path, so that edits don't grow the cache.
  const file = join(CACHE_DIR, hash('sha1', filename));
  // The digest comes last, so that a truncated entry doesn't match.
  const digest = hash('sha1', version + JSON.stringify(OPTIONS) + source);
  const entry = readEntry(file);
  if (entry?.endsWith(digest)) return entry.slice(0, -digest.length);
  const code = transpile(source, filename);
  writeEntry(file, code + digest);
  return code;
}

enableCompileCache(CACHE_DIR);
// Reading the source maps of all libraries would take seconds.
setSourceMapsSupport(true, { nodeModules: false });
addHook(transpileIfChanged, { extensions: ['.ts'] });
