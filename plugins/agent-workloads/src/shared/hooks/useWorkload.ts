import {
  hasRunEnded,
  type WorkloadDetail,
  type WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getUidParam } from './useLinks';
import { useLiveQuery } from './useServerQuery';

/** Signals contain only the uid, so the page must know it. */
type KnownWorkload = WorkloadRef & Pick<WorkloadDetail, 'uid'>;

const isWaiting = (run: Pick<WorkloadDetail, 'phase' | 'standing'>) =>
  !hasRunEnded(run);

const matchUid =
  ({ uid }: KnownWorkload) =>
  (changed: string) =>
    changed === uid;

/** Steps store their files before their run ends. Some stores list them a little later. */
const LATE_FILES_MS = 60_000;

/**
 * Whether an attempt's artifacts are final, so that polling can stop. Each
 * listing costs S3 requests.
 */
export function hasAllFiles(
  { attempts, finishedAt }: Pick<WorkloadDetail, 'attempts' | 'finishedAt'>,
  attempt: number,
): boolean {
  const summary = attempts.find(each => each.attempt === attempt);
  const end = summary ? summary.finishedAt : finishedAt;
  return end !== undefined && Date.now() - Date.parse(end) > LATE_FILES_MS;
}

/** One workload, live. Without `attempt`, the current one. */
export function useWorkload(ref: WorkloadRef, attempt?: number) {
  const { cluster, namespace, name } = ref;
  // Normalize the key, so that the page and its components share one query.
  const uid = attempt === undefined ? getUidParam(ref) : ref.uid;
  return useLiveQuery(
    ['workload', cluster, namespace, name, uid, attempt],
    (api, options) =>
      api.getWorkload(
        { cluster, namespace, name, uid },
        { attempt, ...options },
      ),
    {
      // A new workload may get the name of an archived one. Its uid is unknown, so react to every signal.
      isAffectedBy: (changed, seen) =>
        !seen || seen.archived || seen.uid === changed,
      isWaiting,
    },
  );
}

/** The workload as one of its attempts ran it: its spec, its gates, and how it ended. */
export function useWorkloadAtAttempt(
  workload: WorkloadDetail,
  attempt: number,
) {
  const isCurrent = attempt === workload.attempt;
  return useWorkload(workload, isCurrent ? undefined : attempt);
}

/** The steps of one attempt, live. */
export function useAttempt(
  ref: KnownWorkload,
  attempt: number,
  options?: { enabled: boolean },
) {
  return useLiveQuery(
    ['attempt', ref.uid, attempt],
    (api, request) => api.getAttempt(ref, attempt, request),
    { ...options, isAffectedBy: matchUid(ref), isWaiting },
  );
}

/** What Kubernetes and Argo reported about one attempt, live. */
export function useEvents(ref: KnownWorkload, attempt: number) {
  return useLiveQuery(
    ['events', ref.uid, attempt],
    (api, options) => api.listEvents(ref, attempt, options),
    { isAffectedBy: matchUid(ref) },
  );
}

/** What the steps of one attempt have done, live. */
export function useResults(workload: WorkloadDetail, attempt: number) {
  return useLiveQuery(
    ['results', workload.uid, attempt],
    (api, options) => api.listResults(workload, attempt, options),
    {
      isAffectedBy: matchUid(workload),
      isFinal: hasAllFiles(workload, attempt),
    },
  );
}
