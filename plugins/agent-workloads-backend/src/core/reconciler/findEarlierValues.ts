import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { RunParameter } from '../domain/run/runParameters';
import type { AttemptValues } from '../domain/workload/attemptValues';
import type { AttemptHistory } from '../domain/workload/lineage';
import type { ObservedWorkload } from '../domain/workload/observed';

/** The defaults that a feature has fixed for a workload before its first attempt. */
export type DefaultsSource = (
  workload: WorkloadRef,
) => Promise<readonly RunParameter[]>;

/** The values that a new attempt repeats: those of the last one that started, or else those that were fixed for it. */
export async function findEarlierValues(
  { defaultsSources }: { defaultsSources: readonly DefaultsSource[] },
  { attempt, spec, cluster, workload }: ObservedWorkload,
  { attempts }: AttemptHistory,
): Promise<AttemptValues> {
  const last = attempt > 1 && attempts.find(({ hasStarted }) => hasStarted);
  if (last) return last;
  const { namespace, name } = workload.metadata;
  const fixed = await Promise.all(
    defaultsSources.map(source => source({ cluster, namespace, name })),
  );
  return { spec, parameters: fixed.flat() };
}
