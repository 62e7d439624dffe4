import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { endRecorded, writeRecord } from '../../../../../scripts/lib/processes';
import { commandOf } from '../../../../../scripts/lib/processIdentity';

/**
 * Ends the server that an earlier run left on the data, also if its record is lost. The lock of a running server always
 * stays: it keeps a second one away from the data.
 */
export async function freeDataDir(
  dataDir: string,
  recordFile: string,
): Promise<void> {
  await endRecorded(recordFile);
  const lock = join(dataDir, 'postmaster.pid');
  if (!existsSync(lock)) return;
  const pid = Number.parseInt(readFileSync(lock, 'utf8'), 10);
  const holder = () => (pid > 0 && commandOf(pid)) || '';
  if (holder().includes(`postgres -D ${dataDir} `)) {
    writeRecord(recordFile, pid, true, 'SIGINT');
    await endRecorded(recordFile);
  }
  // Another program may have the pid of a server that was killed. Then PostgreSQL would not start.
  if (!holder().includes('postgres')) rmSync(lock, { force: true });
}
