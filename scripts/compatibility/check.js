'use strict';
/**
 * Compares today's interfaces with what the user docs of the baseline release show, and names what breaks a program.
 * Without that commit it says so and passes. See CONTRIBUTING.md#keep-releases-compatible.
 */
const fs = require('node:fs');
const { inRoot } = require('../lib/settings');
const { findInCode } = require('./code');
const { RELEASE_NOTES, compare, listFacts, review } = require('./compare');
const { readDocs } = require('./docs');
const { EXCEPTIONS } = require('./exceptions');
const { findInterfaces } = require('./interfaces');
const { BASELINE, readFiles, unpack, whyMissing } = require('./versions');

async function read(folder, isRelease) {
  const files = readFiles(folder);
  const docs = isRelease ? readDocs(files) : undefined;
  return {
    notes: files.get(RELEASE_NOTES),
    facts: listFacts(
      [...findInterfaces(files, docs), ...(await findInCode(folder))],
      docs,
    ),
  };
}

async function readRelease(release) {
  const folder = unpack(release);
  try {
    return await read(folder, true);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}

async function main() {
  const missing = whyMissing(BASELINE);
  if (missing) {
    console.log(`Left out: git can't show ${BASELINE}. ${missing}`);
    return;
  }

  const today = await read(inRoot(), false);
  const released = await readRelease(BASELINE);
  const problems = review(compare(released.facts, today.facts), EXCEPTIONS, {
    released: released.notes,
    today: today.notes,
  });
  if (problems.length === 0) {
    console.log(
      `No break of what the docs of ${BASELINE} show lacks an upgrade step.`,
    );
    return;
  }
  process.exitCode = 1;
  console.error(
    [
      `Compared with what the docs of ${BASELINE} show:`,
      ...problems.map(problem => `  ${problem}`),
      'Keep the documented names. If users gain from a break, write its upgrade step, and list it in',
      'scripts/compatibility/exceptions.js. See "Keep releases compatible" in CONTRIBUTING.md.',
    ].join('\n'),
  );
}

main().catch(error => {
  console.error(error);
  process.exitCode = 1;
});
