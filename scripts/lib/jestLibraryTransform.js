// @ts-check
'use strict';
/**
 * Jest's transform for libraries. It makes no source maps, and a barrel of Backstage loads only the modules that a test
 * uses.
 */
const { hash } = require('node:crypto');
const { readFileSync } = require('node:fs');
const { transformSync, version } = require('@swc/core');

const SALT = hash('sha1', version + readFileSync(__filename, 'utf8'));
const MODULE_SYNTAX =
  /(^|[;}/])\s*(import\s*[\w{*'"]|export\s*[{*]|export\s+\w)|\bimport\(/m;

/** @type {import('@jest/transform').SyncTransformer} */
module.exports = {
  getCacheKey: (source, filename, { supportsStaticESM }) =>
    hash('sha1', [SALT, filename, supportsStaticESM, source].join('\0')),
  process(source, filename, { supportsStaticESM }) {
    if (supportsStaticESM || !MODULE_SYNTAX.test(source))
      return { code: source };
    return transformSync(source, {
      filename,
      swcrc: false,
      inputSourceMap: false,
      jsc: { target: 'es2022' },
      module: {
        type: 'commonjs',
        // @ts-expect-error SWC's types lack `patterns`, and `true` would leave out relative imports.
        lazy: filename.includes('/@backstage/') && { patterns: ['.'] },
      },
    });
  },
};
