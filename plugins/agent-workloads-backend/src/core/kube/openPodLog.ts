import { PassThrough, pipeline, type Readable } from 'node:stream';
import type { ObjectRef, PodLogOptions } from './storedObjects';
import { ExecutorLogFilter } from './ExecutorLogFilter';
import type { KubeHttp } from './KubeHttp';
import { KINDS, buildResourcePath } from './kinds';
import { TailStream } from './TailStream';
import { toPodLogError } from './toPodLogError';

/** Only Argo itself writes to their logs. */
const ARGO_CONTAINERS: ReadonlySet<string> = new Set(['init', 'wait']);
/** After a step has ended, Argo writes a few lines for each of its outputs. */
const EXECUTOR_TRAILING_LINES = 200;

/** Streams a container's log. Removes the lines of Argo's executor from the log of a step. */
export async function openPodLog(
  http: KubeHttp,
  pod: ObjectRef,
  { container, follow, tail, signal }: PodLogOptions,
): Promise<Readable> {
  const isFiltered = !ARGO_CONTAINERS.has(container);
  // The log of a running step has no trailing executor lines yet.
  const needsTail = isFiltered && !follow && tail !== undefined;
  const lines = needsTail ? tail + EXECUTOR_TRAILING_LINES : tail;
  const query = {
    container,
    follow: String(follow),
    tailLines: lines?.toString(),
  };
  const path = buildResourcePath(KINDS.pods, { ...pod, subresource: 'log' });
  try {
    const log = await http.open({ path, query, signal });
    if (!isFiltered) return log;
    const end = needsTail ? new TailStream(tail) : new PassThrough();
    // The reader gets the error.
    return pipeline(log, new ExecutorLogFilter(), end, () => {});
  } catch (error) {
    signal.throwIfAborted();
    throw toPodLogError(error, pod);
  }
}
