import { useCallback, useEffect, useRef, useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import {
  ApiError,
  type LogRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../../api';
import { addText, endText, type LogText, NO_LOG } from './logText';
import { asError } from '../../shared/format/errors';

/** Each update renders, and people can't read faster. */
const UPDATE_MS = 200;
const RETRY_MS = 3_000;

export type LogLoad = {
  log: LogText;
  state: 'loading' | 'following' | 'ended' | 'failed';
  /** How many characters have come, including those of dropped lines. */
  received: number;
  error?: Error;
  retry(): void;
};

const START: Omit<LogLoad, 'retry'> = {
  log: NO_LOG,
  state: 'loading',
  received: 0,
};

/**
 * A step's log, or its last `tail` lines. With `follow`, also new ones until the step ends. `keep` limits them, and
 * reading ends before the line `pinned` would be dropped.
 */
export function useLog(
  ref: LogRef,
  options: { tail?: number; follow: boolean; keep?: number; pinned?: number },
): LogLoad {
  const api = useApi(agentWorkloadsApiRef);
  const [load, setLoad] = useState<Omit<LogLoad, 'retry'>>(START);
  const [round, setRound] = useState(0);
  const { cluster, namespace, name, uid } = ref.workload;
  const { attempt, nodeId, container } = ref;
  const key = JSON.stringify({
    workload: { cluster, namespace, name, uid },
    attempt,
    nodeId,
    container,
  });
  const { tail, keep, pinned } = options;
  // The end of the step ends the log anyway. It must not load the log again.
  const follow = useRef(options.follow);
  follow.current = options.follow;
  useEffect(() => {
    const leaving = new AbortController();
    const { signal } = leaving;
    const log: LogRef = JSON.parse(key);
    const read = async () => {
      const following = follow.current;
      const query = { tail, follow: following };
      const parts = api.readLog(log, query, { signal });
      const state = following ? 'following' : 'loading';
      let lines = NO_LOG;
      let received = 0;
      await eachUpdate(parts, text => {
        if (signal.aborted) return;
        lines = addText(lines, text, keep, pinned);
        received += text.length;
        setLoad({
          log: lines,
          received,
          state: lines.isFull ? 'ended' : state,
        });
        if (lines.isFull) leaving.abort();
      });
      signal.throwIfAborted();
      setLoad({ log: endText(lines), received, state: 'ended' });
    };
    const readAgain = async (): Promise<void> => {
      try {
        await read();
      } catch (cause) {
        if (signal.aborted) return;
        if (follow.current && isPassing(cause)) {
          await new Promise(resolve => setTimeout(resolve, RETRY_MS));
          if (!signal.aborted) await readAgain();
          return;
        }
        setLoad(({ log: seen, received }) => ({
          received,
          log: endText(seen),
          state: 'failed',
          error: asError(cause),
        }));
      }
    };
    setLoad(START);
    void readAgain();
    return () => leaving.abort();
  }, [api, key, tail, keep, pinned, round]);
  const retry = useCallback(() => setRound(before => before + 1), []);
  return { ...load, retry };
}

/** Whether it helps to ask again: the connection was cut, or the step has not started. */
function isPassing(cause: unknown): boolean {
  return !(cause instanceof ApiError) || [0, 404, 503].includes(cause.status);
}

/** Passes on the text, but not each part of it alone. */
async function eachUpdate(
  parts: AsyncIterable<string>,
  onText: (text: string) => void,
): Promise<void> {
  let waiting = '';
  let first = true;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const update = () => {
    clearTimeout(timer);
    timer = undefined;
    if (waiting || first) onText(waiting);
    waiting = '';
    first = false;
  };
  try {
    for await (const part of parts) {
      waiting += part;
      // The first part only says that the log is open.
      if (first) update();
      else timer ??= setTimeout(update, UPDATE_MS);
    }
  } finally {
    if (!first) update();
  }
}
