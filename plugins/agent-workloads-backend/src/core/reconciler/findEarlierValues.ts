import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { RunParameter } from '../domain/run/runParameters';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { LastAttempt } from '../domain/workload/launch/repeatValues';
import type { ClusterStore } from '../kube/ClusterStore';
import { findLastAttempt } from '../storage/history/findLastAttempt';
import type { History } from '../storage/history/History';

/** The defaults that a feature has fixed for a workload before its first attempt. */
export type DefaultsSource = (
  workload: WorkloadRef,
) => Promise<readonly RunParameter[]>;

/** The values that a new attempt repeats: those of the last one, or else those that were fixed for it. */
export async function findEarlierValues(
  ports: {
    store: ClusterStore;
    history: History;
    defaultsSources: readonly DefaultsSource[];
  },
  { attempt, seals, spec, cluster, workload }: ObservedWorkload,
): Promise<LastAttempt> {
  const { store, history, defaultsSources } = ports;
  const last =
    attempt > 1 &&
    findLastAttempt(store, seals, await history.listAttempts(seals.scope));
  if (last) return last;
  const { namespace, name } = workload.metadata;
  const fixed = await Promise.all(
    defaultsSources.map(source => source({ cluster, namespace, name })),
  );
  return { spec, parameters: fixed.flat() };
}
