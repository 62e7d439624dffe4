import type { JobKey, JobOrigin } from '../domain/job/Job';
import type { OwnRuns } from '../domain/job/ownRuns';
import type { ClusterStore } from './ClusterStore';
import { getConnection } from './namespaces/getConnection';
import { findEnvironment, findPipelineTemplate } from './templates';

/** A namespace, or one job in it, as a list's query names them. */
export interface RunPlace {
  namespace: string;
  pipeline?: string;
  schedule?: string;
  cronWorkflow?: string;
}

/**
 * What tells a job from a deleted one with the same name, which may have belonged to another team. A template's job can
 * outlast its template, or have none, so its UID is that of the namespace, if a pattern connects that.
 */
export function findJobOrigin(store: ClusterStore, key: JobKey): JobOrigin {
  const { namespace, kind, name } = key;
  if (kind === 'Template')
    return {
      uid: getConnection(store, namespace)?.namespaceUid,
      creationTimestamp: findCreationTime(store, { namespace, pipeline: name }),
    };
  const cache =
    kind === 'Schedule' ? store.schedules.cache : store.cronWorkflows;
  const { uid, creationTimestamp } = cache.get(key)?.metadata ?? {};
  return { uid, creationTimestamp };
}

/** Undefined if the caches have nothing of that name. */
export function findOwnRuns(
  store: ClusterStore | undefined,
  place: RunPlace,
): OwnRuns | undefined {
  const since = store && findCreationTime(store, place);
  if (!since) return undefined;
  return place.schedule || place.cronWorkflow
    ? { createdSince: since }
    : { beganSince: since };
}

export function findOwnJobRuns(
  store: ClusterStore,
  { namespace, kind, name }: JobKey,
): OwnRuns | undefined {
  const field = {
    Template: 'pipeline',
    Schedule: 'schedule',
    CronWorkflow: 'cronWorkflow',
  }[kind];
  return findOwnRuns(store, { namespace, [field]: name });
}

/** A ClusterWorkflowTemplate can be older than the namespace, so a pipeline is as new as the newer of both. */
export function findCreationTime(
  store: ClusterStore,
  { namespace, pipeline, schedule, cronWorkflow }: RunPlace,
): string | undefined {
  const name = cronWorkflow ?? schedule;
  if (name) {
    const kind = cronWorkflow ? 'CronWorkflow' : 'Schedule';
    return findJobOrigin(store, { namespace, kind, name }).creationTimestamp;
  }
  const template = pipeline
    ? findPipelineTemplate(store, { namespace, pipeline })
    : undefined;
  return [
    template?.metadata.creationTimestamp,
    findEnvironment(store, namespace)?.metadata.creationTimestamp,
    store.connections.get(namespace)?.namespaceCreatedAt,
  ]
    .filter(Boolean)
    .sort()
    .at(-1);
}
