import {
  type AgentWorkload,
  isRequestId,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getNextMinute,
  getScheduledTime,
} from '../../core/domain/workload/launch/scheduledNames';
import { toStopTarget } from '../../core/domain/workload/storedStops';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listOwnedWorkflows } from '../../core/reconciler/findRun';
import type { CleanupServices } from './services';
import { hasEnded, PullRequestStore } from '../pullRequests';
import { getApprovalOfWorkload } from '../requests';
import { planSchedule } from '../schedules';

export type CleanupContext = CleanupServices & {
  store: ClusterStore;
  signal: AbortSignal;
};

/** Whether a finished workload must stay for now. Rejects if something can't be read. */
export async function isStillNeeded(
  context: CleanupContext,
  workload: AgentWorkload,
): Promise<boolean> {
  return (
    (await hasOpenPullRequest(context, workload)) ||
    (await hasRunningWork(context, workload)) ||
    (await wouldLaunchAgain(context, workload)) ||
    (await isHeld(context, workload))
  );
}

async function hasOpenPullRequest(
  context: CleanupContext,
  { metadata: { uid } }: AgentWorkload,
): Promise<boolean> {
  // In this order, because a pull request is stored before its attempt is marked as searched.
  const unsearched = await context
    .db('attempts')
    .where({ cluster_uid: context.store.clusterUid, workload_uid: uid })
    .whereNotNull('results_due_at')
    .first('attempt');
  if (unsearched) return true;
  const pulls = await new PullRequestStore(context).listByWorkloads([uid]);
  return pulls.some(({ pullRequest }) => !hasEnded(pullRequest.state));
}

/** `argo retry` revives a Workflow, and an action can outlast its stopped run. A run that waits for Continue hasn't finished. */
async function hasRunningWork(
  { store, execution }: CleanupContext,
  workload: AgentWorkload,
): Promise<boolean> {
  const uid = workload.status?.argoWorkflow?.uid;
  if (!uid) return false;
  const isRetried = listOwnedWorkflows(store, workload).some(
    ({ metadata, status }) => metadata.uid === uid && !status?.finishedAt,
  );
  if (isRetried) return true;
  const gates = await execution.actionStore.listByRun(uid);
  return gates.some(({ items }) =>
    items.some(({ state }) => state === 'running'),
  );
}

/** Until a schedule has recorded a time, only the name of its run keeps it from launching that time twice. */
async function wouldLaunchAgain(
  { store, clock }: CleanupContext,
  workload: AgentWorkload,
): Promise<boolean> {
  const { namespace, labels } = workload.metadata;
  const name = labels?.[LABELS.schedule] ?? '';
  const time = getScheduledTime(name, workload);
  if (time === undefined) return false;
  const now = clock.now();
  if (now < getNextMinute(new Date(time))) return true;
  const schedule = await store.schedules.read({ namespace, name });
  if (!schedule) return false;
  const { due } = planSchedule({ schedule, workloads: [], now });
  return due.kind === 'launch' && due.name === workload.metadata.name;
}

/** An emergency stop keeps everything that it covers. After its release, the policy can still hold an approval. */
async function isHeld(
  context: CleanupContext,
  workload: AgentWorkload,
): Promise<boolean> {
  const { store, stops, auth, signal } = context;
  const { namespace, name, uid, creationTimestamp } = workload.metadata;
  const target = toStopTarget(store.name, workload);
  if ((await stops.read(target)).blocker !== undefined) return true;
  const mayBeHeld =
    isRequestId(name) &&
    workload.status?.phase === 'Completed' &&
    stops.mayHaveHeld(target, creationTimestamp);
  if (!mayBeHeld) return false;
  const approval = await getApprovalOfWorkload(
    context,
    { cluster: store.name, namespace, name, uid },
    { credentials: await auth.getOwnServiceCredentials(), signal },
  );
  return approval.isHeld === true;
}
