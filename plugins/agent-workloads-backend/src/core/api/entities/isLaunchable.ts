import type { ListPipelinesQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { EntityServices } from './services';
import { findPipelines, type PipelineCaller } from '../inventory/findPipelines';
import { listPipelines } from '../inventory/Pipelines';

/** Whether the caller may launch a pipeline in this place. Only a pipeline that is named is also inspected for problems. */
export function isLaunchable(
  { clusters, settings }: Pick<EntityServices, 'clusters' | 'settings'>,
  { cluster, namespace, name }: ListPipelinesQuery,
  caller: PipelineCaller,
): boolean {
  const query = { cluster, namespace, name, mayLaunch: true };
  if (name === undefined)
    return findPipelines(clusters, query, caller).length > 0;
  return listPipelines(clusters, query, { ...caller, settings }).items.some(
    ({ problems }) => problems.length === 0,
  );
}
