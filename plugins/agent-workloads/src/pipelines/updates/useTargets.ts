import { useEffect, useState } from 'react';
import { asError } from '../../shared/format/errors';
import { type LoadedTargets, loadTargets, type Progress } from './loadTargets';
import type { UpdateClients } from './useUpdateClients';

/** Reads the targets once. They don't refresh, because the tasks must apply what the user has reviewed. */
export function useTargets(clients: UpdateClients): {
  data?: LoadedTargets;
  error?: Error;
  progress?: Progress;
} {
  const [state, setState] = useState<ReturnType<typeof useTargets>>({});
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const set = (next: typeof state) => !signal.aborted && setState(next);
    loadTargets(clients, {
      signal,
      onProgress: progress => set({ progress }),
    }).then(
      data => set({ data }),
      cause => set({ error: asError(cause) }),
    );
    return () => controller.abort();
  }, [clients]);
  return state;
}
