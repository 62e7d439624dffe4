import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listRunParameters } from '../../domain/run/runParameters';
import type { WorkloadSeals } from '../../domain/workload/seals/WorkloadSeals';
import type { LastAttempt } from '../../domain/workload/launch/repeatValues';
import type { ClusterStore } from '../../kube/ClusterStore';
import { listByLabel } from '../../kube/listByLabel';
import type { AttemptRecord } from './records';

/**
 * Finds what the newest attempt that started ran with. The archive comes first, because only the backend writes to it.
 * Workflows make up for rows that an earlier release wrote, or that a database restore lost.
 */
export function findLastAttempt(
  store: ClusterStore,
  seals: WorkloadSeals,
  records: readonly AttemptRecord[],
): LastAttempt | undefined {
  const { namespace, workloadUid } = seals.scope;
  const record = records.find(({ workflow }) => workflow);
  const live = listByLabel(store.workflows, {
    namespace,
    label: LABELS.workloadUid,
    value: workloadUid,
  }).flatMap(workflow => {
    const attempt = Number(workflow.metadata.labels?.[LABELS.attempt]);
    if (record && attempt < record.attempt) return [];
    const spec = seals.readStart(workflow, attempt)?.spec;
    return spec
      ? { attempt, spec, parameters: listRunParameters(workflow) }
      : [];
  });
  const [run] = live.sort((a, b) => b.attempt - a.attempt);
  if (!record || (run && run.attempt > record.attempt)) return run;
  return {
    spec: record.spec,
    parameters:
      record.parameters ?? run?.parameters ?? record.trace?.parameters?.items,
  };
}
