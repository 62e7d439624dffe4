import { fork } from 'node:child_process';
import { once } from 'node:events';
import { openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DevCluster } from '@agent-workloads/dev-cluster/src/startDevCluster';
import { localEnv } from '../../scripts/lib/localEnv';
import { answers, embeddedEnv, until } from '../../scripts/lib/product';

/** The text of each SQL statement, and the method and path of each request. */
export type Calls = Record<'sql' | 'kubernetes', string[]>;

export interface CountedBackend {
  url: string;
  /** The calls and the milliseconds of CPU time since the last time. */
  takeCalls(): Promise<Calls & { cpu: number }>;
  stop(): Promise<void>;
}

const START_TIMEOUT_MS = 600_000;

/** Starts the backend of a checkout with the config of `npm start`. Its port is `base`. */
export async function startCountedBackend(
  checkout: string,
  cluster: DevCluster,
  settings: { base: number; dataDir: string },
): Promise<CountedBackend> {
  const { base, dataDir } = settings;
  const logFile = join(dataDir, 'backend.log');
  const log = openSync(logFile, 'w');
  const child = fork(
    'src/index.ts',
    ['app-config.yaml', 'app-config.embedded.yaml'].flatMap(file => [
      '--config',
      join(checkout, file),
    ]),
    {
      cwd: join(checkout, 'packages/backend'),
      execArgv: [
        join(checkout, 'scripts/lib/registerTypeScript.js'),
        join(__dirname, 'countCalls.cjs'),
      ].flatMap(file => ['--require', file]),
      env: {
        ...localEnv(process.env),
        ...embeddedEnv(settings, cluster),
        NODE_ENV: 'development',
        AGENT_WORKLOADS_DATA_DIR: dataDir,
        AGENT_WORKLOADS_PORTAL_PORT: String(base),
      },
      stdio: ['ignore', log, log, 'ipc'],
    },
  );
  const ended = new AbortController();
  const exited = once(child, 'exit').then(() =>
    ended.abort(
      new Error(
        `The backend has ended:\n${readFileSync(logFile, 'utf8').slice(-2000)}`,
      ),
    ),
  );
  const stop = () => {
    child.kill('SIGKILL');
    return exited;
  };
  const { signal } = ended;
  const url = `http://127.0.0.1:${base}`;
  try {
    await until(
      'The backend',
      () => answers(`${url}/.backstage/health/v1/readiness`),
      { timeoutMs: START_TIMEOUT_MS, signal },
    );
  } catch (error) {
    await stop();
    throw error;
  }
  return {
    url,
    stop,
    async takeCalls() {
      child.send('take');
      const [calls] = await once(child, 'message', { signal });
      return calls;
    },
  };
}
