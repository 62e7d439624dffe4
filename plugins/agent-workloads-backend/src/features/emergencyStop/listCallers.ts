import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type StopTarget,
  type StoredStop,
  toStopTarget,
} from '../../core/domain/workload/storedStops';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { StopRegistry } from '../../core/kube/StopRegistry';
import { getClusterTemplates } from '../../core/kube/templates';

/** The other pipelines and CronWorkflows that a stop covers, because their runs may call its pipeline. */
export function listCallers(
  registry: StopRegistry,
  stop: StoredStop,
): string[] {
  const { cluster, namespace, pipeline } = stop.scope;
  const lease = registry.leases.find(({ store }) => store.name === cluster);
  if (!lease || !namespace || !pipeline) return [];
  const names = listTargets(lease.store, namespace)
    .filter(target => target.pipeline !== pipeline)
    .filter(target => registry.covers(stop, target))
    .map(target => target.pipeline);
  return [...new Set(names)].sort();
}

function listTargets(store: ClusterStore, namespace: string): StopTarget[] {
  const place = { cluster: store.name, namespace };
  const templates = [
    ...store.templates.list(namespace),
    ...(getClusterTemplates(store, namespace)?.list() ?? []),
  ];
  return [
    ...templates.map(({ metadata, spec }) => ({
      ...place,
      pipeline: metadata.name,
      workflow: { spec },
    })),
    ...store.cronWorkflows.list(namespace).map(({ metadata, spec }) => ({
      ...place,
      pipeline: metadata.name,
      workflow: { spec: spec?.workflowSpec ?? {} },
    })),
    // A run keeps its copies after its template has been edited.
    ...store.workloads
      .list(namespace)
      .filter(({ status }) => !isFinalPhase(status?.phase))
      .map(workload => toStopTarget(store.name, workload)),
  ];
}
