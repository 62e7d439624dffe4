'use strict';
/** Reads the arguments of `npm test`. */
const { parseArgs } = require('node:util');

const QUICK_STAGES = ['types', 'plugins', 'journey'];

/**
 * @param {string[]} args
 * @param {string[]} known the names of all stages
 * @returns {{ stages: string[], isRest: boolean, changedSince?: string }}
 */
function readTestOptions(args, known) {
  try {
    const { values } = parseArgs({
      args: args.map(arg =>
        arg === '--changed' ? '--changed=origin/main' : arg,
      ),
      options: {
        all: { type: 'boolean', default: false },
        rest: { type: 'boolean', default: false },
        changed: { type: 'string' },
        only: { type: 'string', multiple: true, default: [] },
      },
    });
    return {
      stages: chooseStages(values, known),
      isRest: values.rest,
      changedSince: values.changed,
    };
  } catch (error) {
    const stages = known.join(', ');
    throw new Error(
      `${error.message}. Usage: npm test -- [--all | --rest] [--changed[=REF]] [--only STAGE]…, with ${stages}.`,
    );
  }
}

function chooseStages({ all, rest, changed, only }, known) {
  const unknown = only.filter(name => !known.includes(name));
  if (unknown.length > 0) throw new Error(`Unknown: ${unknown.join(', ')}`);
  if (all && rest) throw new Error('--all and --rest exclude each other');
  if (only.length > 0) return only;
  if (rest)
    return known.filter(
      name => !QUICK_STAGES.includes(name) && name !== 'exhaustive',
    );
  // The stage `browser` includes the journey.
  if (all || changed !== undefined)
    return known.filter(name => name !== 'journey');
  return QUICK_STAGES;
}

module.exports = { readTestOptions };
