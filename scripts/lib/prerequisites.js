// @ts-check
'use strict';
/** What the commands need from the machine besides Node.js. */
const fs = require('node:fs');
const { delimiter, join } = require('node:path');

/**
 * The stages of a plain `npm test` need none.
 * @type {Record<string, string[]>}
 */
const PROGRAMS_BY_STAGE = {
  scripts: ['git', 'ps'],
  tests: ['git', 'curl', 'ps'],
  browser: ['git', 'curl', 'jq', 'ps', 'python3'],
};

/**
 * Only a warning, because the other tests of these stages still work.
 * @type {(stages: string[], path?: string) => string[]}
 */
function describeMissingPrograms(stages, path = process.env.PATH ?? '') {
  const folders = path.split(delimiter);
  return stages.flatMap(stage => {
    const missing = (PROGRAMS_BY_STAGE[stage] ?? [])
      .filter(name => !folders.some(dir => fs.existsSync(join(dir, name))))
      .join(', ');
    return missing
      ? `Some tests of the stage "${stage}" will fail until you install: ${missing}.`
      : [];
  });
}

module.exports = { describeMissingPrograms };
