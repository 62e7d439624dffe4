'use strict';
/** The slow tests that `npm test` and `--rest` leave to `--all`. They have a tag in their title. */

const EXHAUSTIVE_TAG = '@exhaustive';

/** Matches the full names of either the exhaustive tests, or all others. A title can have several lines. */
const getNamePattern = isExhaustive =>
  isExhaustive ? EXHAUSTIVE_TAG : `^(?![^]*${EXHAUSTIVE_TAG})`;

module.exports = { EXHAUSTIVE_TAG, getNamePattern };
