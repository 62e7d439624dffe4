import { useApi } from '@backstage/core-plugin-api';
import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import {
  type ServerMutation,
  useServerMutation,
} from '../../shared/hooks/useServerQuery';
import { canResume } from './taskFacts';

/** Retries a scaffolder task with the user's permissions, unless it has resumed since the page read it. */
export function useRetryTask(id: string): ServerMutation<void> {
  const scaffolder = useApi(scaffolderApiRef);
  return useServerMutation(async () => {
    // Backstage also retries a completed task, and 1.53 even a running one. Only its own button prevents the latter.
    if (canResume(await scaffolder.getTask(id))) await scaffolder.retry?.(id);
  });
}
