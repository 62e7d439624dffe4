'use strict';
/** A reporter that counts Jest's tests for `npm test`. Jest itself is silent until a whole batch has ended. */

const PREFIX = 'Progress: ';

module.exports = class ProgressReporter {
  #tests = 0;
  #failed = 0;
  #printedAt = 0;

  /** The counts in a line of Jest's output, if it has any. */
  static read(line) {
    return line.startsWith(PREFIX) ? line.slice(PREFIX.length) : undefined;
  }

  onTestCaseResult(_test, { status }) {
    this.#tests += 1;
    if (status === 'failed') this.#failed += 1;
    if (Date.now() - this.#printedAt < 5_000) return;
    this.#printedAt = Date.now();
    process.stdout.write(
      `${PREFIX}${this.#tests} run, ${this.#failed} failed,\n`,
    );
  }
};
