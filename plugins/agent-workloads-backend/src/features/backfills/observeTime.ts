import {
  isFinalPhase,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readNodes } from '../../core/domain/argo/nodes/nodes';
import { describeFailedSteps } from '../../core/domain/job/describeFailedSteps';
import { buildStepGraph } from '../../core/domain/run/buildStepGraph';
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
    const reading = readNodes(workflow.status);
    const steps = buildStepGraph({
      workflowName: ref.name,
      nodes: 'nodes' in reading ? reading.nodes : {},
      plan: [],
    });
    return { ...running, run, state: toState(phase === 'Succeeded', steps) };
  }
  const { run: name, claimedAt = '', time, text } = running;
  if (!name)
    return clock.now().getTime() - Date.parse(claimedAt) < CLAIM_MS
      ? { time, text, state: 'NotStarted' }
      : unknown;
  // Argo has deleted the Workflow, but its workload has the result or is about to get it.
  const workload = await store.readWorkload({ namespace, name });
  if (workload && !isFinalPhase(workload.status?.phase)) return running;
  const record = await history.findByName({
    cluster: store.name,
    namespace,
    name,
  });
  const { phase } = workload?.status ?? record ?? {};
  if (!isFinalPhase(phase)) return unknown;
  return { ...running, state: toState(phase === 'Completed', record?.nodes) };
}

/** As for the job, a success in which every item of a loop failed is a failure. */
function toState(
  hasSucceeded: boolean,
  steps: readonly NodeView[] = [],
): BackfillTime['state'] {
  return hasSucceeded && !describeFailedSteps(steps)?.isFailure
    ? 'Succeeded'
    : 'Failed';
}
