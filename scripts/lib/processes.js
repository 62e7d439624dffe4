'use strict';
/** Records the processes that this project starts, so that a later start finds those that survived a `kill -9`. */
const fs = require('node:fs');
const { join } = require('node:path');
const { setTimeout: sleep } = require('node:timers/promises');
const { identify, isAlive } = require('./processIdentity');

/**
 * Records a process, so that somebody can end it if this program is killed.
 * @param {string} file
 * @param {number} pid
 * @param {boolean} group The process leads its own process group.
 * @param {NodeJS.Signals} [stopSignal]
 */
function writeRecord(file, pid, group, stopSignal = 'SIGTERM') {
  const identity = identify(pid);
  if (identity === undefined) return;
  fs.mkdirSync(join(file, '..'), { recursive: true });
  const record = { ...identity, group, signal: stopSignal };
  fs.writeFileSync(file, JSON.stringify(record));
}

/** @param {string} file */
const removeRecord = file => fs.rmSync(file, { force: true });

function readRecord(file) {
  try {
    const record = JSON.parse(fs.readFileSync(file, 'utf8'));
    const { pid, startTime } = record;
    return Number.isInteger(pid) && pid > 1 && startTime ? record : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns the recorded process if it still runs. Ignores unreadable records.
 * @param {string} file
 */
function aliveRecord(file) {
  const record = readRecord(file);
  return record && isAlive(record) ? record : undefined;
}

function signal({ pid, group }, name) {
  try {
    process.kill(group ? -pid : pid, name);
  } catch {
    // the process has already ended
  }
}

/** Kills the rest of a process's group. Call it right after the process ends, because the id may be reused later. */
const killGroup = pid => signal({ pid, group: true }, 'SIGKILL');

/** Waits until a process ends. Kills it after `graceMs`. */
async function waitGone(record, graceMs) {
  const deadline = Date.now() + graceMs;
  while (isAlive(record)) {
    if (Date.now() > deadline) signal(record, 'SIGKILL');
    await sleep(50);
  }
}

/**
 * Stops a recorded process, first with its own signal. Returns whether it was running.
 * @param {string} file
 */
async function endRecorded(file, graceMs = 10_000) {
  const record = aliveRecord(file);
  if (record) {
    signal(record, record.signal ?? 'SIGTERM');
    await waitGone(record, graceMs);
    if (record.group) killGroup(record.pid);
  }
  removeRecord(file);
  return record !== undefined;
}

const STARTER = 'starter.json';

function otherStarter(settings) {
  const found = aliveRecord(join(settings.pidsDir, STARTER));
  return found?.pid === process.pid ? undefined : found;
}

/** Throws if another `npm start` or `npm test` uses the data folder. */
function assertNoOtherStarter(settings) {
  const other = otherStarter(settings);
  if (!other) return;
  throw new Error(
    `The product is running already (process ${other.pid}, data in ${settings.dataDir}). Stop it with Ctrl-C there, or start another one with AGENT_WORKLOADS_DATA_DIR, AGENT_WORKLOADS_PORT_BASE and AGENT_WORKLOADS_PORTAL_PORT.`,
  );
}

const recordStarter = settings =>
  writeRecord(join(settings.pidsDir, STARTER), process.pid, false);

/** A start that was refused leaves the record of the one that runs. */
function removeStarter(settings) {
  if (!otherStarter(settings)) removeRecord(join(settings.pidsDir, STARTER));
}

/** Stops all processes of an earlier run. Returns their names. */
async function endLeftovers(settings) {
  if (!fs.existsSync(settings.pidsDir)) return [];
  const files = fs
    .readdirSync(settings.pidsDir)
    .filter(name => name.endsWith('.json') && name !== STARTER)
    // Stop the cluster first, because it stops its own children in order.
    .sort(
      (a, b) => Number(b === 'cluster.json') - Number(a === 'cluster.json'),
    );
  const ended = [];
  for (const name of files) {
    if (await endRecorded(join(settings.pidsDir, name))) {
      ended.push(name.replace('.json', ''));
    }
  }
  return ended;
}

/**
 * Kills all recorded processes at once. For the second Ctrl-C.
 * @param {{ pidsDir: string }} settings
 */
function killRecorded(settings) {
  if (otherStarter(settings)) return;
  if (!fs.existsSync(settings.pidsDir)) return;
  for (const name of fs.readdirSync(settings.pidsDir)) {
    const record = aliveRecord(join(settings.pidsDir, name));
    if (record && record.pid !== process.pid && name !== STARTER)
      signal(record, 'SIGKILL');
  }
}

module.exports = {
  aliveRecord,
  assertNoOtherStarter,
  endRecorded,
  endLeftovers,
  killGroup,
  killRecorded,
  recordStarter,
  removeRecord,
  removeStarter,
  writeRecord,
};
