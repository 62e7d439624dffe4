import { useApi } from '@backstage/core-plugin-api';
import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import {
  type ServerQuery,
  useServerQuery,
} from '../shared/hooks/useServerQuery';
import { readTaskEnd } from './readTaskEnd';

/** The output `manifest` of a task, and a name for its file. */
export function useTaskManifests(
  task: string,
): ServerQuery<{ name: string; manifest: unknown }> {
  const scaffolder = useApi(scaffolderApiRef);
  return useServerQuery(['manifests', task], async () => {
    const { spec } = await scaffolder.getTask(task);
    const { output } = await readTaskEnd(scaffolder, task);
    return {
      name: `${spec.parameters.name ?? spec.parameters.namespace}.yaml`,
      manifest: output?.manifest,
    };
  });
}
