'use strict';
const { spawn } = require('node:child_process');
const fs = require('node:fs');
const { join } = require('node:path');
const { lastWords } = require('./commands');
const { endRecorded, killGroup, writeRecord } = require('./processes');
const { root } = require('./settings');

const GRACE_MS = 15_000;

/** Runs child processes, each in its own process group. Calls `onDeath` if one ends by itself. */
class Supervisor {
  /** @param {(failure: Error) => void} onDeath called when a child ends and nobody stopped it */
  constructor(settings, onDeath) {
    this.settings = settings;
    this.onDeath = onDeath;
    this.records = new Map();
    this.stopping = false;
  }

  /** Starts a child and writes its output to `logs/<name>.log`. */
  start(name, command, args, env, cwd = root) {
    const { logsDir, pidsDir } = this.settings;
    fs.mkdirSync(logsDir, { recursive: true });
    const logFile = join(logsDir, `${name}.log`);
    const log = fs.openSync(logFile, 'w');
    const child = spawn(command, args, {
      cwd,
      env,
      detached: true,
      stdio: ['pipe', log, log],
    });
    fs.closeSync(log);
    const record = join(pidsDir, `${name}.json`);
    if (child.pid !== undefined) writeRecord(record, child.pid, true);
    this.records.set(name, record);
    const end = how => {
      if (!this.stopping) this.onDeath(this.failure(name, how, logFile));
    };
    child.once('error', error => end(`could not start: ${error.message}`));
    child.once('exit', (code, signal) => {
      killGroup(child.pid);
      end(signal ? `was ended by ${signal}` : `ended with code ${code}`);
    });
    // Writing fails if the child has ended, which `onDeath` reports.
    child.stdin.on('error', () => {});
    return { logFile, stdin: child.stdin };
  }

  failure(name, how, logFile) {
    const words = lastWords(fs.readFileSync(logFile, 'utf8'));
    return new Error(
      `The ${name} ${how}. Its last words:\n${words}\nAll of its output: ${logFile}`,
    );
  }

  /** Stops the newest child first: the portal before its cluster. */
  async stop() {
    this.stopping = true;
    for (const record of [...this.records.values()].reverse()) {
      await endRecorded(record, GRACE_MS);
    }
    this.records.clear();
  }
}

module.exports = { Supervisor };
