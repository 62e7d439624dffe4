import { useApi } from '@backstage/core-plugin-api';
import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import { useServerMutation } from '../shared/hooks/useServerQuery';

/** Retries a scaffolder task with the user's permissions. */
export function useRetry(task: string) {
  const scaffolder = useApi(scaffolderApiRef);
  return useServerMutation(async () => {
    await scaffolder.retry?.(task);
    return true;
  });
}
