import {
  type AgentWorkload,
  isFinalPhase,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { withoutMalformedFields } from '../domain/argo/withoutMalformedFields';
import {
  getExternalWorkloadName,
  isFromEarlierAttempt,
  wasRetried,
} from '../domain/workload/externalRun';
import type { WorkloadSeals } from '../domain/workload/seals/WorkloadSeals';
import type { ClusterStore } from '../kube/ClusterStore';
import { getConnection } from '../kube/namespaces/getConnection';
import type { FoundRun } from './findRun';

export interface FoundExternalRun extends FoundRun {
  attempt: number;
  lostReason?: string;
}

const DELETED =
  'The Workflow was deleted outside Backstage before the end of its run was recorded';

/** Finds the Workflow that a workload follows. Each `argo retry` ends one attempt, and begins the next. */
export async function findExternalRun(
  store: ClusterStore,
  { metadata, spec, status = {} }: AgentWorkload,
  seals: WorkloadSeals,
): Promise<FoundExternalRun | undefined> {
  const { workflowRef } = spec.orchestration;
  if (!workflowRef) return undefined;
  const { namespace } = metadata;
  const current = { attempt: status.attempt ?? 1 };
  const lost = (lostReason: string) => ({ ...current, lostReason });
  // Anybody can write a reference. Only a sealed gate proves that the namespace was connected for this Workflow.
  const wasConnected = () =>
    status.gates?.some(
      gate => seals.getTrustedGate(gate)?.workflowUid === workflowRef.uid,
    );
  if (!getConnection(store, namespace) && !wasConnected())
    return lost(`The namespace ${namespace} isn't connected`);

  const ref = { namespace, name: workflowRef.name };
  const cached = store.externalWorkflows.get(ref);
  const isUsable =
    cached?.metadata.uid === workflowRef.uid &&
    !isFromEarlierAttempt(cached, status) &&
    // It may be from before the end that the status records, and would then look like a retry.
    !(isFinalPhase(status.phase) && !cached.status?.finishedAt);
  const workflow = isUsable ? cached : await store.readWorkflow(ref);
  if (workflow?.metadata.uid !== workflowRef.uid) return lost(DELETED);
  if (
    metadata.name !== getExternalWorkloadName(workflowRef) ||
    workflow.metadata.labels?.[LABELS.workloadUid] !== undefined
  )
    return lost('Only the controller sets spec.orchestration.workflowRef');

  const found = {
    ...current,
    // The reconciler writes only to a Workflow that hasn't ended.
    workflow: workflow.status?.finishedAt
      ? withoutMalformedFields(workflow)
      : workflow,
    ...(workflow.metadata.deletionTimestamp && { lostReason: DELETED }),
  };
  if (!wasRetried(workflow, status)) return found;
  return isFinalPhase(status.phase)
    ? { ...found, attempt: current.attempt + 1 }
    : lost('The run was retried outside Backstage');
}
