import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../domain/pipeline/connected/Connection';
import type { Workflow } from '../domain/argo/types';
import {
  getExternalWorkloadName,
  isWorthCaching,
} from '../domain/workload/externalRun';
import type { CacheFilter } from './listWatch';
import type { ObjectCache } from './storedObjects';
import { type Clock } from '../runtime/Clock';

/** Decides which Workflows of a connected namespace the cache keeps. */
export function filterExternalWorkflows(
  connection: Connection,
  workloads: ObjectCache<AgentWorkload>,
  clock: Clock,
): CacheFilter<Workflow> {
  return (workflow, isDeleted) => {
    // A short TTL deletes a finished Workflow before the controller has recorded its end. So it stays until then.
    if (isDeleted && !workflow.status?.finishedAt) return false;
    const workload = workloads.get({
      namespace: connection.namespace,
      name: getExternalWorkloadName(workflow.metadata),
    });
    try {
      return isWorthCaching(workflow, connection, workload, clock.now());
    } catch {
      // One malformed Workflow must not end the watch of all others. The controller logs its error.
      return !isDeleted;
    }
  };
}
