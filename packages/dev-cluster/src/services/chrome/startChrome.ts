import { mkdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { endRecorded } from '../../../../../scripts/lib/processes';
import { assertPortFree } from '../listen';
import { Program } from '../Program';
import { LOOPBACK, type Log, type Service } from '../Service';

export interface ChromeOptions {
  program: string;
  port: number;
  /** Profile of the browser. It is emptied at every start. */
  profileDir: string;
  /** Records the process, so that it can be ended if this program crashes. */
  recordFile: string;
  log?: Log;
}

const STOP_MS = 3000;
const FIRST_RESTART_MS = 250;
const LAST_RESTART_MS = 15_000;
/** After this time, the next restart is fast again. */
const STEADY_MS = 60_000;

const FLAGS = [
  '--headless',
  // Root and containers cannot use Chrome's sandbox. Only this machine can reach the browser.
  '--no-sandbox',
  '--no-zygote',
  '--disable-gpu',
  '--disable-quic',
  '--disable-dev-shm-usage',
  '--no-first-run',
  '--no-default-browser-check',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--hide-scrollbars',
  '--mute-audio',
  // macOS would ask for the password of the keychain.
  '--use-mock-keychain',
];

function launch(options: ChromeOptions): Program {
  const { program, port, profileDir, recordFile, log } = options;
  rmSync(profileDir, { recursive: true, force: true });
  mkdirSync(profileDir, { recursive: true });
  return new Program({
    name: 'Chrome',
    command: [
      program,
      ...FLAGS,
      `--remote-debugging-address=${LOOPBACK}`,
      `--remote-debugging-port=${port}`,
      `--user-data-dir=${profileDir}`,
      'about:blank',
    ],
    env: {
      PATH: '/usr/bin:/bin',
      HOME: profileDir,
      // Chrome makes a socket there, whose path must be short.
      TMPDIR: tmpdir(),
      LANG: 'en_US.UTF-8',
    },
    recordFile,
    log,
  });
}

/**
 * Starts headless Chrome behind the DevTools protocol on loopback and starts it again when it dies.
 */
export async function startChrome(options: ChromeOptions): Promise<Service> {
  const { port, profileDir, recordFile, log = () => {} } = options;
  await endRecorded(recordFile);
  await assertPortFree(port, 'Chrome');
  const stopping = new AbortController();
  let browser = launch(options);
  try {
    await browser.ready(async () => {
      const signal = AbortSignal.timeout(2000);
      await fetch(`http://${LOOPBACK}:${port}/json/version`, { signal });
    });
  } catch (error) {
    await browser.stop(STOP_MS);
    throw error;
  }

  const watch = async () => {
    let pause = FIRST_RESTART_MS;
    for (;;) {
      const startedAt = Date.now();
      await browser.exited;
      if (stopping.signal.aborted) return;
      if (Date.now() - startedAt > STEADY_MS) pause = FIRST_RESTART_MS;
      log(`Chrome ended; starting it again in ${pause} ms`);
      await sleep(pause, undefined, { signal: stopping.signal }).catch(
        () => {},
      );
      if (stopping.signal.aborted) return;
      pause = Math.min(pause * 2, LAST_RESTART_MS);
      await browser.stop(STOP_MS);
      browser = launch(options);
    }
  };
  const watching = watch();
  return {
    endpoint: `http://${LOOPBACK}:${port}`,
    async stop() {
      stopping.abort();
      await browser.stop(STOP_MS);
      await watching;
      rmSync(profileDir, { recursive: true, force: true });
    },
  };
}
