'use strict';
/**
 * Tells a process from a later one with the same pid. Only this file asks the system about processes: `/proc` on Linux,
 * and `ps` elsewhere. If the system gives no answer, it throws, because callers take a missing process for an ended one.
 */
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { usesLinux } = require('./platform');

/** @typedef {{ pid: number, startTime: string, boot: string }} ProcessIdentity */

function readProc(path) {
  try {
    return fs.readFileSync(`/proc/${path}`, 'utf8');
  } catch (error) {
    if (error.code === 'ENOENT' || error.code === 'ESRCH') return undefined;
    throw error;
  }
}

function askProc(pid) {
  const stat = readProc(`${pid}/stat`);
  if (stat === undefined) return undefined;
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return {
    state: fields[0],
    // It counts from the boot.
    startTime: fields[19],
    boot: readProc('sys/kernel/random/boot_id')?.trim() ?? '',
    command: readProc(`${pid}/cmdline`)?.replaceAll('\0', ' ') ?? '',
  };
}

/** E.g. `Ss   Fri Dec  4 18:21:11 2026 node main.js`. */
const PS_LINE = /^\s*(\S)\S*\s+(\w+ \w+ +\d+ [\d:]+ \d+)\s*(.*)/;

function askPs(pid) {
  const columns = ['stat=', 'lstart=', 'command='].flatMap(c => ['-o', c]);
  const { error, status, stdout, stderr } = spawnSync(
    'ps',
    ['-ww', ...columns, '-p', String(pid)],
    // Another language or time zone would write the same time in another way.
    {
      encoding: 'utf8',
      env: { PATH: process.env.PATH, LC_ALL: 'C', TZ: 'UTC' },
    },
  );
  if (status === 1 && !stdout && !stderr) return undefined;
  const [, state, startTime, command] = PS_LINE.exec(stdout ?? '') ?? [];
  if (startTime) return { state, startTime, boot: '', command };
  throw new Error(
    `\`ps\` does not say if the process ${pid} runs: ${
      error?.message ?? (stderr || stdout).trim()
    }. Check that it is installed, and in the PATH.`,
  );
}

/** Undefined if the process has ended, also if its parent has not noticed it yet. */
function ask(pid) {
  const answer = usesLinux() ? askProc(pid) : askPs(pid);
  return answer?.state === 'Z' ? undefined : answer;
}

/**
 * The command is no part of the identity: launchers replace theirs after the start.
 * @param {number} pid
 * @returns {ProcessIdentity | undefined} Undefined if the process has ended.
 */
function identify(pid) {
  const answer = ask(pid);
  return answer && { pid, startTime: answer.startTime, boot: answer.boot };
}

/**
 * A group without its leader does not count, because its id may belong to another process now.
 * @param {ProcessIdentity} process
 */
function isAlive({ pid, startTime, boot }) {
  const now = identify(pid);
  return now !== undefined && now.startTime === startTime && now.boot === boot;
}

/**
 * @param {number} pid
 * @returns {string | undefined} The program and its arguments. Undefined if the process has ended.
 */
const commandOf = pid => ask(pid)?.command;

module.exports = { commandOf, identify, isAlive };
