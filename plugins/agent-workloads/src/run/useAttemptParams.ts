import { useCallback } from 'react';
import { useSearchParams } from 'react-router-dom';

/** The parameters of a run's URL that mean something only in one attempt. */
const ATTEMPT_PARAMS = ['node', 'artifact'] as const;

/** The parameters that choose a part of the selected step's log. */
const LOG_PARAMS = ['try', 'container', 'line'];

/** The selected step or file. Selecting one adds the attempt to the URL, so that a copy of it still leads there after a rerun. */
export function useSelection(
  name: (typeof ATTEMPT_PARAMS)[number],
  attempt: number,
): [string | undefined, (value: string | undefined) => void] {
  const [params, setParams] = useSearchParams();
  const select = useCallback(
    (value: string | undefined) =>
      setParams(
        before => {
          const next = new URLSearchParams(before);
          next.delete(name);
          if (name === 'node') LOG_PARAMS.forEach(each => next.delete(each));
          if (value !== undefined) {
            next.set(name, value);
            next.set('attempt', String(attempt));
          }
          return next;
        },
        { replace: true },
      ),
    [name, attempt, setParams],
  );
  return [params.get(name) ?? undefined, select];
}

/** Switches to another attempt, and clears the selection. Without a number, the page follows the latest one. */
export function useSwitchAttempt(): (attempt?: number) => void {
  const [params, setParams] = useSearchParams();
  return attempt => {
    const next = new URLSearchParams(params);
    for (const name of ['attempt', ...ATTEMPT_PARAMS]) next.delete(name);
    if (attempt !== undefined) next.set('attempt', String(attempt));
    if (`${next}` !== `${params}`) setParams(next, { replace: true });
  };
}
