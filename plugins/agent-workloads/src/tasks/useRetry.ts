import { useApi } from '@backstage/core-plugin-api';
import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import { useServerMutation } from '../shared/hooks/useServerQuery';

/** Lets a task go on with the user's rights. */
export function useRetry(task: string) {
  const scaffolder = useApi(scaffolderApiRef);
  return useServerMutation(async () => {
    await scaffolder.retry?.(task);
    return true;
  });
}
