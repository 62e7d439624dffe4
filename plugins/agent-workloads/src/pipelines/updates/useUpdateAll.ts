import { useEffect, useRef, useState } from 'react';
import type { ValueAnswers } from '../../fields/valueAnswers';
import { asError } from '../../shared/format/errors';
import { useInvalidate } from '../../shared/hooks/useServerQuery';
import { useText } from '../../shared/hooks/useText';
import { type LoadedTargets, loadTargets } from './loadTargets';
import type { UpdateClients } from './useUpdateClients';
import type { Update } from './planUpdates';
import { runUpdates } from './runUpdates';

/** Reads the targets once. They don't refresh, because the tasks must apply what the user has reviewed. */
export function useTargets(clients: UpdateClients): {
  data?: LoadedTargets;
  error?: Error;
  progress?: { done: number; total: number };
} {
  const [state, setState] = useState<ReturnType<typeof useTargets>>({});
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const set = (next: typeof state) => !signal.aborted && setState(next);
    loadTargets(clients, {
      signal,
      onProgress: (done, total) => set({ progress: { done, total } }),
    }).then(
      data => set({ data }),
      cause => set({ error: asError(cause) }),
    );
    return () => controller.abort();
  }, [clients]);
  return state;
}

export interface UpdateRun {
  phase: 'review' | 'running' | 'stopping' | 'stopped' | 'done';
  /** The updates that have started, or were skipped on the way, by key. */
  results: ReadonlyMap<string, Update>;
  start(updates: readonly Update[], answers: ValueAnswers): void;
  stop(): void;
}

/** Runs updates for as long as the page is open. It adds those that fail to `failed`. */
export function useUpdateRun(
  clients: UpdateClients,
  failed: Set<string>,
): UpdateRun {
  const t = useText();
  const invalidate = useInvalidate('environments', 'environment');
  const [phase, setPhase] = useState<UpdateRun['phase']>('review');
  const [results, setResults] = useState<UpdateRun['results']>(new Map());
  const controller = useRef<AbortController>();
  useEffect(() => () => controller.current?.abort(), []);
  const isRunning = phase === 'running';
  useEffect(() => {
    const askBeforeLeaving = (event: Event) => event.preventDefault();
    if (isRunning) window.addEventListener('beforeunload', askBeforeLeaving);
    return () => window.removeEventListener('beforeunload', askBeforeLeaving);
  }, [isRunning]);
  const onChange = (update: Update) => {
    if (update.state === 'failed') failed.add(update.key);
    setResults(before => new Map(before).set(update.key, update));
  };
  return {
    phase,
    results,
    async start(updates, answers) {
      // The button is still there for a moment after the click.
      if (controller.current) return;
      controller.current = new AbortController();
      const { signal } = controller.current;
      setPhase('running');
      await runUpdates(
        {
          ...clients,
          t,
          answers,
          signal,
          failedBefore: new Set(failed),
          onChange,
        },
        updates,
      );
      setPhase(signal.aborted ? 'stopped' : 'done');
      invalidate();
    },
    stop() {
      controller.current?.abort();
      setPhase('stopping');
    },
  };
}
