'use strict';

/**
 * The terminal sends Ctrl-C to all processes, and npm sends it again. Signals within this time are the same Ctrl-C.
 */
const SAME_MS = 1000;

// If the reader ends (`npm start | head`) or the terminal closes, this process must survive to stop its children.
for (const stream of [process.stdout, process.stderr]) {
  stream.on('error', error => {
    if (!['EPIPE', 'EIO'].includes(error.code)) throw error;
  });
}

/**
 * Calls `first` for the first stop signal, and `again` for a later one.
 * @param {(signal: string) => void} first
 * @param {() => void} again
 */
function onStopSignals(first, again) {
  let since;
  const onSignal = signal => {
    if (since === undefined) {
      since = Date.now();
      first(signal);
    } else if (Date.now() - since > SAME_MS) {
      again();
    }
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.on(signal, onSignal);
  }
}

module.exports = { onStopSignals };
