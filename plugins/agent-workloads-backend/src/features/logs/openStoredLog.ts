import { Readable } from 'node:stream';
import type {
  ArtifactLocation,
  ArtifactStore,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { readAll, takeLastLines } from '../../core';

const MAX_TAIL_BYTES = 8 * 1024 * 1024;
const MIN_TAIL_BYTES = 64 * 1024;
const BYTES_PER_LINE = 1024;
const NEWLINE = 10;

/** Opens a log that Argo stored: all of it, or the last `tail` lines. */
export async function openStoredLog(
  store: ArtifactStore,
  location: ArtifactLocation,
  { tail, signal }: { tail?: number; signal: AbortSignal },
): Promise<Readable> {
  const whole = await store.read(location, { signal });
  if (tail === undefined) return whole.body;
  const maxBytes = Math.min(
    MAX_TAIL_BYTES,
    Math.max(MIN_TAIL_BYTES, tail * BYTES_PER_LINE),
  );
  const first = Math.max(0, whole.totalLength - maxBytes);
  if (first === 0) {
    return Readable.from([
      takeLastLines(await readAll(whole.body, maxBytes), tail),
    ]);
  }
  whole.body.on('error', () => {}).destroy();
  const range = `bytes=${first}-${whole.totalLength - 1}`;
  const { body } = await store.read(location, { signal, range });
  const end = await readAll(body, maxBytes);
  const lines = takeLastLines(end, tail);
  if (lines.length < end.length) return Readable.from([lines]);
  return Readable.from([
    '[portal: earlier lines are left out; download the log to read them]\n',
    end.subarray(end.indexOf(NEWLINE) + 1),
  ]);
}
