import { useEffect, useRef, useState } from 'react';
import type { ValueAnswers } from '../../fields/valueAnswers';
import { useInvalidate } from '../../shared/hooks/useServerQuery';
import { useText } from '../../shared/hooks/useText';
import type { UpdateClients } from './useUpdateClients';
import type { Update } from './planUpdates';
import { runUpdates } from './runUpdates';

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
