'use strict';
const { spawn } = require('node:child_process');

/**
 * Runs a command in a terminal, and types the answer when the question appears. Returns all that a person saw.
 * @param {string} command A line for the shell.
 * @param {{ question: string, answer: string, cwd: string, env?: object }} options
 */
function runInTerminal(command, { question, answer, cwd, env }) {
  const args =
    process.platform === 'linux'
      ? ['--quiet', '--return', '--command', command, '/dev/null']
      : ['-q', '/dev/null', 'sh', '-c', command];
  const child = spawn('script', args, { cwd, env });
  let screen = '';
  child.stdout.setEncoding('utf8').on('data', text => {
    const wasAsked = screen.includes(question);
    screen += text;
    if (!wasAsked && screen.includes(question))
      child.stdin.write(`${answer}\n`);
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
