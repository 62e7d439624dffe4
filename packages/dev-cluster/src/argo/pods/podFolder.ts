import {
  mkdir,
  readFile,
  rename,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { ProcessIdentity } from '../../../../../scripts/lib/processIdentity';
import type { PathMap } from './pathMap';

/** The end of a process. It is stored before the status of its pod is written. */
export interface PodResult {
  exitCode: number;
  problem?: string;
  startedAt: string;
  finishedAt: string;
  /** Why the engine ended the process. */
  stopped?: 'deadline' | 'stop';
  result?: string;
}

/** The folder of one pod. It holds volumes, the log, and records that survive a crash. */
export interface PodFolder {
  dir: string;
  log: string;
  scratch: string;
  prepare(paths: Pick<PathMap, 'folders' | 'links'>): Promise<void>;
  noteProcess(record: ProcessIdentity): Promise<void>;
  noteResult(result: PodResult): Promise<void>;
  readProcess(): Promise<ProcessIdentity | undefined>;
  readResult(): Promise<PodResult | undefined>;
  remove(): Promise<void>;
}

/** Describes the folder of a pod, without creating it. */
export function podFolder(podsDir: string, uid: string): PodFolder {
  const dir = join(podsDir, uid);
  const scratch = join(dir, 'scratch');
  const write = async (name: string, value: unknown) => {
    const file = join(dir, name);
    await writeFile(`${file}.new`, JSON.stringify(value), { mode: 0o600 });
    await rename(`${file}.new`, file);
  };
  const read = async <T>(name: string): Promise<T | undefined> => {
    try {
      return JSON.parse(await readFile(join(dir, name), 'utf8')) as T;
    } catch {
      return undefined;
    }
  };
  return {
    dir,
    log: logFile(podsDir, uid),
    scratch,
    async prepare({ folders, links }) {
      for (const folder of [scratch, join(dir, 'home'), ...folders]) {
        await mkdir(folder, { recursive: true, mode: 0o700 });
      }
      for (const [link, target] of links) {
        await mkdir(dirname(link), { recursive: true, mode: 0o700 });
        await rm(link, { force: true });
        await symlink(target, link);
      }
    },
    noteProcess: record => write('process.json', record),
    noteResult: result => write('result.json', result),
    readProcess: () => read<ProcessIdentity>('process.json'),
    readResult: () => read<PodResult>('result.json'),
    remove: () => rm(dir, { recursive: true, force: true }),
  };
}

/** Where a pod's output goes. */
export function logFile(podsDir: string, uid: string): string {
  return join(podsDir, uid, 'main.log');
}
