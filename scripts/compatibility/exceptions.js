'use strict';
/**
 * Intended breaks. `changes` are the lines that the check prints. `upgradeStep` is the anchor, without `#`, of the
 * heading in docs/reference/release-notes.md that tells users what to do.
 * @type {{ upgradeStep: string, changes: string[] }[]}
 */
const EXCEPTIONS = [
  {
    upgradeStep: 'copies-and-links-from-before-080',
    changes: [
      'output of the action agent-workload:pipeline:values no longer has warnings',
      'output of the action agent-workload:pull-request:prepare no longer has notes',
    ],
  },
];

module.exports = { EXCEPTIONS };
