import { useApi } from '@backstage/core-plugin-api';
import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import {
  type ServerMutation,
  useServerMutation,
} from '../../shared/hooks/useServerQuery';
import {
  isScaffolderResponseLost,
  OutcomeUnknownError,
} from '../../shared/format/errors';
import { canResume } from './taskFacts';

/** Retries a scaffolder task with the user's permissions, unless it has resumed since the page read it. */
export function useRetryTask(id: string): ServerMutation<void> {
  const scaffolder = useApi(scaffolderApiRef);
  return useServerMutation(async () => {
    // Backstage also retries a completed task, and 1.53 even a running one. Only its own button prevents the latter.
    if (!canResume(await scaffolder.getTask(id))) return;
    try {
      await scaffolder.retry?.(id);
    } catch (error) {
      if (!isScaffolderResponseLost(error)) throw error;
      // A task that still looks paused may have run and failed again.
      const task = await scaffolder.getTask(id).catch(() => undefined);
      if (!task || canResume(task)) throw new OutcomeUnknownError();
    }
  });
}
