'use strict';

const tty = process.stdout.isTTY;
const paint = (code, text) => (tty ? `\u001b[${code}m${text}\u001b[0m` : text);
const bold = text => paint(1, text);
const dim = text => paint(2, text);
const green = text => paint(32, text);
const red = text => paint(31, text);

const seconds = since => `${((Date.now() - since) / 1000).toFixed(1)} s`;

/** Rewrites the current line, but only on a terminal. */
function redraw(text) {
  if (tty) process.stdout.write(`\r\u001b[2K${text}`);
}

/** What runs now, with a detail of each, e.g. the package that is installed. */
const running = new Map();
/** The steps that ended, in their order. */
const ended = [];

function draw() {
  const steps = [...running].map(
    ([label, { since, detail }]) =>
      `${label} ${dim(`${detail} ${seconds(since)}`.trim())}`,
  );
  const line = `${dim('…')} ${steps.join(dim(' · '))}`;
  if (tty) redraw(line);
  else console.log(line);
}

/** A log can't be redrawn, so it gets a new line, but less often. */
const INTERVAL_MS = tty ? 500 : 20_000;
let timer;

/**
 * Shows the name of a slow step while it runs, and its duration at the end. `work` gets a function that shows its
 * progress. Several steps can run at the same time.
 */
async function step(label, work) {
  const state = { since: Date.now(), detail: '' };
  running.set(label, state);
  if (tty) draw();
  else console.log(`… ${label}`);
  clearInterval(timer);
  timer = setInterval(draw, INTERVAL_MS).unref();
  const end = mark => {
    running.delete(label);
    if (running.size === 0) clearInterval(timer);
    ended.push({ label, took: seconds(state.since) });
    redraw('');
    console.log(`${mark} ${label} ${dim(`(${seconds(state.since)})`)}`);
  };
  try {
    const result = await work(text => {
      state.detail = text;
    });
    end(green('✔'));
    return result;
  } catch (error) {
    end(red('✘'));
    throw error;
  }
}

/** Prints a line while steps are running. */
function note(text) {
  redraw('');
  console.log(`  ${text}`);
}

/** A table of the steps that ended, for the end of a long run. */
const durations = () =>
  ended.map(({ label, took }) => `${took.padStart(9)}  ${label}`).join('\n');

module.exports = { step, note, durations, bold, dim, green, red, seconds };
