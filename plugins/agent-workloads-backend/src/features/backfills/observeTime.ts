import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { MINUTE_MS } from '../../core/domain/time';
import { getExternalWorkloadName } from '../../core/domain/workload/externalRun';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import type { Backfill, BackfillTime } from './Backfill';
import type { BackfillServices } from './services';

/** If a claim's Workflow is missing after this time, it may have run and been deleted. Before, its write has failed. */
const CLAIM_MS = MINUTE_MS;

/** What has become of a time that is `Running`. */
export async function observeTime(
  { clock, history }: BackfillServices,
  store: ClusterStore,
  { cron: { namespace } }: Backfill,
  running: BackfillTime,
): Promise<BackfillTime> {
  const unknown = { ...running, state: 'Unknown' as const };
  if (!getConnection(store, namespace)) return unknown;
  const ref = { namespace, name: running.workflow ?? '' };
  // The cache drops a finished Workflow, and may lack a new one.
  const workflow =
    store.externalWorkflows.get(ref) ?? (await store.readWorkflow(ref));
  if (workflow) {
    const run = getExternalWorkloadName(workflow.metadata);
    const { finishedAt, phase } = workflow.status ?? {};
    if (!finishedAt) return { ...running, run };
    const state = phase === 'Succeeded' ? 'Succeeded' : 'Failed';
    return { ...running, run, state };
  }
  const { run: name, claimedAt = '', time, text } = running;
  if (!name)
    return clock.now().getTime() - Date.parse(claimedAt) < CLAIM_MS
      ? { time, text, state: 'NotStarted' }
      : unknown;
  // Argo has deleted the Workflow, but its workload has the result or is about to get it.
  const workload = await store.readWorkload({ namespace, name });
  if (workload && !isFinalPhase(workload.status?.phase)) return running;
  const { phase } =
    workload?.status ??
    (await history.findByName({ cluster: store.name, namespace, name })) ??
    {};
  if (!isFinalPhase(phase)) return unknown;
  return { ...running, state: phase === 'Completed' ? 'Succeeded' : 'Failed' };
}
