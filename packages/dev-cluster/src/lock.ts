import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { aliveRecord } from '../../../scripts/lib/processes';
import { identify } from '../../../scripts/lib/processIdentity';

/**
 * Locks a data folder, so that only one process uses it. Returns the function that unlocks it.
 */
export function lockDataDir(dataDir: string): () => void {
  mkdirSync(dataDir, { recursive: true, mode: 0o755 });
  const file = join(dataDir, 'cluster.lock');
  const holder = aliveRecord(file);
  if (holder && holder.pid !== process.pid) {
    throw new Error(
      `${dataDir} is used by another embedded cluster (process ${holder.pid}). Stop it, or choose another folder with AGENT_WORKLOADS_DATA_DIR and other ports with AGENT_WORKLOADS_PORT_BASE.`,
    );
  }
  rmSync(file, { force: true });
  const record = { ...identify(process.pid), group: false };
  try {
    writeFileSync(file, JSON.stringify(record), { flag: 'wx' });
  } catch (error) {
    throw new Error(
      `Another embedded cluster is starting in ${dataDir} right now.`,
      { cause: error },
    );
  }
  return () => rmSync(file, { force: true });
}
