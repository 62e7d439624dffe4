import { useApiHolder } from '@backstage/core-plugin-api';
import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import { useLiveQuery } from '../../shared/hooks/useServerQuery';

/** The status of a template's task. Null if this app has no scaffolder, or if the user may not see the task. */
export function useTaskStatus(task: string) {
  const scaffolder = useApiHolder().get(scaffolderApiRef);
  return useLiveQuery(
    ['task', task],
    async () =>
      (await scaffolder?.getTask(task).catch(() => undefined))?.status ?? null,
    { isAffectedBy: () => false },
  ).data;
}
