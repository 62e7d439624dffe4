import type { Readable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { LogCursor } from './LogCursor';

/** Argo stores a log after the step has ended. */
const MAX_POLL_ATTEMPTS = 15;
const POLL_INTERVAL_MS = 1_000;

interface Options {
  log: Promise<Readable>;
  signal: AbortSignal;
  podExists(): Promise<boolean>;
  /** Undefined if Argo has not stored the log yet. */
  openStored(): Promise<Readable | undefined>;
}

/** Reads the log of a pod. If the pod disappears before the end, continues with the log that Argo stored. */
export async function* readPodLog(options: Options): AsyncGenerator<Buffer> {
  const { log, signal, podExists } = options;
  const cursor = new LogCursor();
  let broken: { error: unknown } | undefined;
  try {
    for await (const chunk of await log) {
      cursor.advance(chunk);
      yield chunk;
    }
  } catch (error) {
    signal.throwIfAborted();
    broken = { error };
  }
  if (await podExists()) {
    if (broken) throw broken.error;
    return;
  }
  const stored = await waitForStoredLog(options);
  if (!stored) {
    yield formatLogNote(
      'the pod is gone and its stored log can not be read; lines may be missing',
    );
    return;
  }
  if (!(yield* cursor.resumeFrom(stored)))
    yield formatLogNote(
      'the pod is gone and its stored log differs; download the log to read all of it',
    );
}

async function waitForStoredLog({ openStored, signal }: Options) {
  for (let tries = 0; tries < MAX_POLL_ATTEMPTS; tries += 1) {
    const stored = await openStored().catch(() => undefined);
    if (stored) return stored;
    await wait(POLL_INTERVAL_MS, undefined, { signal });
  }
  return undefined;
}

function formatLogNote(text: string): Buffer {
  return Buffer.from(`\n[portal: ${text}]\n`);
}
