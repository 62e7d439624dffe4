'use strict';
const { spawn } = require('node:child_process');

/**
 * Runs a command in a terminal, and types the answer when the question appears. Returns all that a person saw.
 * @param {string} command A line for the shell.
 * @param {{ question: string, answer: string, earlier?: Record<string, string>, cwd: string, env?: object }} options `earlier` has the answers to other questions.
 */
function runInTerminal(command, { question, answer, earlier, cwd, env }) {
  const args =
    process.platform === 'linux'
      ? ['--quiet', '--return', '--command', command, '/dev/null']
      : ['-q', '/dev/null', 'sh', '-c', command];
  const child = spawn('script', args, { cwd, env });
  let screen = '';
  child.stdout.setEncoding('utf8').on('data', text => {
    const before = screen;
    screen += text;
    for (const [asked, typed] of Object.entries({
      ...earlier,
      [question]: answer,
    }))
      if (!before.includes(asked) && screen.includes(asked))
        child.stdin.write(`${typed}\n`);
  });
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', code =>
      code === 0 && screen.includes(question)
        ? resolve(screen)
        : reject(
            new Error(`\`${command}\` failed, or did not ask:\n${screen}`),
          ),
    );
  });
}

module.exports = { runInTerminal };
