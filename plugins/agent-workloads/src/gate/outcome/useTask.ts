import { useApiHolder } from '@backstage/core-plugin-api';
import type { ScaffolderTask } from '@backstage/plugin-scaffolder-common';
import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import { useServerQuery } from '../../shared/hooks/useServerQuery';

/** A template's task. Null if this app has no scaffolder, or if the user may not see the task. */
export function useTask(id: string): ScaffolderTask | null | undefined {
  const scaffolder = useApiHolder().get(scaffolderApiRef);
  return useServerQuery(
    ['task', id],
    async () => (await scaffolder?.getTask(id).catch(() => undefined)) ?? null,
    { poll: true },
  ).data;
}
