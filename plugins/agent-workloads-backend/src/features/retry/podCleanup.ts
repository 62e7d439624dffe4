import { getEffectiveSpec } from '../../core/domain/argo/effectiveSpec';
import { parseDurationSeconds } from '../../core/domain/argo/nodes/duration';
import { wasInterrupted } from '../../core/domain/argo/nodes/wasInterrupted';
import type { ArgoNode, Workflow } from '../../core/domain/argo/types';
import { toKubeTimestamp } from '../../core/domain/time';

// Argo schedules a pod's deletion and its SIGKILL by name, and the pod of a retried step has the same name again.

/** Argo's default. Its controller can have another, which Backstage can't read. */
const DEFAULT_DELETE_DELAY_SECONDS = 5;
const DEFAULT_GRACE_SECONDS = 30;
/** Argo starts its timers shortly after it has recorded the run's end. */
const MARGIN_SECONDS = 3;
/** The kubelet's message can replace Argo's, although Argo has started its timer. */
const PAST_DEADLINE = /exceeded its deadline|than the specified deadline/;
const GRACE_PERIOD = /terminationGracePeriodSeconds\W+(\d{1,9})/g;

/** Why a retry must wait for `podGC`. `replaced` are the pods that it runs again. */
export function findPodGCRefusal(
  workflow: Workflow,
  replaced: readonly ArgoNode[],
  now: Date,
): string | undefined {
  const { strategy, deleteDelayDuration = '' } = Object(
    getEffectiveSpec(workflow).podGC,
  );
  const isCollected = replaced.some(({ phase }) =>
    strategy === 'OnPodSuccess'
      ? phase === 'Succeeded'
      : strategy === 'OnPodCompletion' || strategy === 'OnWorkflowCompletion',
  );
  if (!isCollected) return undefined;
  const delay =
    parseDurationSeconds(String(deleteDelayDuration)) ??
    DEFAULT_DELETE_DELAY_SECONDS;
  const ms = addToEnd(workflow, delay).getTime() - now.getTime();
  return delay > 0 && ms > 0
    ? `The run can be retried in ${formatWait(
        ms,
      )}. Until then, the delay of its podGC could make Argo delete the new pod in place of the failed one`
    : undefined;
}

/** When Argo has sent its SIGKILL to the pods that a stop or the deadline interrupted. Undefined if there are none. */
export function findKillTime(
  workflow: Workflow,
  replaced: readonly ArgoNode[],
): string | undefined {
  const isInterrupted = (node: ArgoNode) =>
    wasInterrupted(node) || PAST_DEADLINE.test(node.message ?? '');
  if (!replaced.some(node => node.hostNodeName && isInterrupted(node)))
    return undefined;
  // Only a `podSpecPatch` can set another grace period, and each template can have one.
  const templates = JSON.stringify([
    getEffectiveSpec(workflow),
    workflow.status?.storedTemplates,
  ]);
  const periods = [...templates.matchAll(GRACE_PERIOD)].map(([, seconds]) =>
    Number(seconds),
  );
  return toKubeTimestamp(
    addToEnd(workflow, Math.max(DEFAULT_GRACE_SECONDS, ...periods)),
  );
}

function addToEnd({ status }: Workflow, seconds: number): Date {
  const end = Date.parse(status?.finishedAt ?? '');
  return new Date(end + (seconds + MARGIN_SECONDS) * 1000);
}

/** Rounds up, so that the wait is over by then. */
export function formatWait(ms: number): string {
  const seconds = Math.ceil(ms / 1000);
  const minutes = Math.ceil(seconds / 60);
  if (minutes > 120) return `${Math.ceil(minutes / 60)} hours`;
  return seconds > 90
    ? `${minutes} minutes`
    : `${Math.max(2, seconds)} seconds`;
}
