'use strict';
/**
 * Intended breaks. `changes` are the lines that the check prints. `upgradeStep` is the anchor, without `#`, of the
 * heading in docs/reference/release-notes.md that tells users what to do.
 * @type {{ upgradeStep: string, changes: string[] }[]}
 */
const EXCEPTIONS = [];

module.exports = { EXCEPTIONS };
