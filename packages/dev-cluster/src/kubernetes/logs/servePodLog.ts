import { FileHandle, open } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { ApiError, KubeObject, notFound } from '../../store';
import { Call } from '../resources/call';

const POLL_MS = 200;
const CHUNK_BYTES = 64 * 1024;
const NEWLINE = 10;

const containersOf = (pod: KubeObject): string[] => {
  const { containers = [], initContainers = [] } = (pod.spec ?? {}) as {
    containers?: Array<{ name: string }>;
    initContainers?: Array<{ name: string }>;
  };
  return [...containers, ...initContainers].map(({ name }) => name);
};

function chooseContainer(pod: KubeObject, asked: string | null): string {
  const names = containersOf(pod);
  const { name } = pod.metadata;
  if (asked && !names.includes(asked)) {
    throw new ApiError(
      'BadRequest',
      `container ${asked} is not valid for pod ${name}`,
    );
  }
  const chosen =
    asked ??
    pod.metadata.annotations?.['kubectl.kubernetes.io/default-container'] ??
    names[0];
  if (!chosen || (!asked && names.length > 1 && !names.includes('main'))) {
    throw new ApiError(
      'BadRequest',
      `a container name must be specified for pod ${name}, choose one of: [${names.join(
        ' ',
      )}]`,
    );
  }
  return !asked && names.includes('main') ? 'main' : chosen;
}

/** Where the last `lines` lines of a file begin. */
async function tailStart(file: FileHandle, lines: number): Promise<number> {
  const { size } = await file.stat();
  const { buffer } = await file.read(Buffer.alloc(size), 0, size, 0);
  const starts = [0];
  buffer.forEach((byte, at) => {
    if (byte === NEWLINE && at + 1 < size) starts.push(at + 1);
  });
  return lines === 0 ? size : (starts.at(-lines) ?? 0);
}

async function openIfThere(path: string) {
  try {
    return await open(path, 'r');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

interface Reading {
  call: Call;
  file: FileHandle;
  isRunning(): boolean;
}

/** Sends the log. With `follow`, it also sends new lines until the container ends. */
async function sendLog({ call, file, isRunning }: Reading): Promise<void> {
  const { query, response } = call;
  const tail = query.get('tailLines');
  const follow = query.get('follow') === 'true';
  let position = tail === null ? 0 : await tailStart(file, Number(tail));
  const buffer = Buffer.alloc(CHUNK_BYTES);
  while (!response.destroyed) {
    // Checked before the read, so that the last lines are not lost.
    const running = isRunning();
    const { bytesRead } = await file.read(buffer, 0, buffer.length, position);
    if (bytesRead > 0) {
      const data = Buffer.from(buffer.subarray(0, bytesRead));
      position += bytesRead;
      // If the reader left during the read, no further event would end the wait.
      if (!response.destroyed && !response.write(data)) await drained(call);
    } else if (follow && running) {
      await wait(POLL_MS);
    } else {
      break;
    }
  }
}

/** GET …/pods/{name}/log, with follow and tailLines. */
export async function servePodLog(call: Call, name: string): Promise<void> {
  const { context, served, path, query, response } = call;
  const ref = { namespace: path.namespace, name };
  const pod = context.store.get(served.resource, ref);
  if (!pod) throw notFound(served.resource, name);
  const container = chooseContainer(pod, query.get('container'));
  const target = {
    namespace: path.namespace ?? '',
    pod: name,
    uid: pod.metadata.uid ?? '',
    container,
  };
  const log = context.podLogs?.logFile(target);
  const file = log && (await openIfThere(log.path));
  if (!file) {
    throw new ApiError(
      'BadRequest',
      `container "${container}" in pod "${name}" is waiting to start: there is no log yet`,
    );
  }
  try {
    response.writeHead(200, { 'content-type': 'text/plain' });
    response.flushHeaders();
    const isRunning = () => context.podLogs?.logFile(target)?.running ?? false;
    await sendLog({ call, file, isRunning });
    response.end();
  } finally {
    await file.close();
  }
}

function drained({ response }: Call): Promise<void> {
  return new Promise(resolve => {
    const done = () => {
      response.off('drain', done);
      response.off('close', done);
      resolve();
    };
    response.once('drain', done);
    response.once('close', done);
  });
}
