import type {
  AgentWorkload,
  RunRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getCurrentAttempt, getOriginalAttempt } from '../domain/run/attempts';
import type { WorkloadSeals } from '../domain/workload/seals/WorkloadSeals';
import { getStopIntent, type StopIntent } from '../domain/workload/stop';
import type { ClusterStore } from '../kube/ClusterStore';
import {
  findUnrecordedAttempt,
  findRun,
  findRetriedAttempt,
  type FoundRun,
} from './findRun';
import { findExternalRun, type FoundExternalRun } from './findExternalRun';

/** The attempt to reconcile, and its Workflow. */
export interface FoundAttempt {
  attempt: number;
  /** The attempt that created the Workflow. A retry continues that of an earlier one. */
  original: number;
  request?: RunRequest;
  stop?: StopIntent;
  external?: FoundExternalRun;
  found: FoundRun;
}

/** Decides which attempt and Workflow a reconcile is about. With `wanted`, ignores requests for later ones. Undefined if the workload is gone. */
export async function findAttempt(
  store: ClusterStore,
  workload: AgentWorkload,
  seals: WorkloadSeals,
  { requests, stopRequest }: ReturnType<WorkloadSeals['readRequests']>,
  wanted?: number,
): Promise<FoundAttempt | undefined> {
  const external = await findExternalRun(store, workload, seals);
  const retried = external
    ? undefined
    : findRetriedAttempt(store, workload, seals);
  const attempt =
    external?.attempt ??
    retried ??
    findUnrecordedAttempt(store, workload, seals) ??
    wanted ??
    getCurrentAttempt(
      workload,
      requests.map(request => request.attempt),
    );
  const original =
    retried || attempt === workload.status?.attempt
      ? getOriginalAttempt(workload.status)
      : attempt;
  const request = requests.find(candidate => candidate.attempt === original);
  const stop = getStopIntent(workload, attempt, stopRequest);
  const found =
    external ?? (await findRun(store, workload, seals, { attempt, original }));
  // A deleted workload can outlast its Workflow in the cache. The archive already says how it ended.
  if (
    !found.workflow &&
    workload.metadata.deletionTimestamp &&
    (await store.readWorkload(workload.metadata))?.metadata.uid !==
      workload.metadata.uid
  )
    return undefined;
  return { attempt, original, request, stop, external, found };
}
