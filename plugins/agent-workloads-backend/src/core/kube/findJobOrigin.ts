import type { JobKey } from '../domain/job/Job';
import type { ClusterStore } from './ClusterStore';
import { getConnection } from './namespaces/getConnection';

/**
 * What tells a job from a deleted one with the same name, which may have belonged to another team: its CronWorkflow or
 * schedule, or for a template the namespace, if a pattern connects that.
 */
export function findJobOrigin(
  store: ClusterStore,
  key: JobKey,
): { uid?: string; creationTimestamp?: string } {
  if (key.kind === 'Template')
    return { uid: getConnection(store, key.namespace)?.namespaceUid };
  const cache =
    key.kind === 'Schedule' ? store.schedules.cache : store.cronWorkflows;
  return cache.get(key)?.metadata ?? {};
}
