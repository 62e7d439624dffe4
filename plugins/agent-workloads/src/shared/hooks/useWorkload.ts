import { useMemo } from 'react';
import {
  hasRunEnded,
  type WorkloadDetail,
  type WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getUidParam } from './useLinks';
import type { PollTurn } from './usePagePoll';
import { useInvalidateOnChange, useLiveQuery } from './useServerQuery';

/** Signals contain only the uid, so the page must know it. */
type KnownWorkload = WorkloadRef & Pick<WorkloadDetail, 'uid'>;

/** A suspended run can wait for days, so signals are enough for it. */
const isWaiting = (
  run: Pick<WorkloadDetail, 'phase' | 'standing'>,
  hasSignals: boolean,
) => !hasRunEnded(run) && !(hasSignals && run.phase === 'Suspended');

/** A page can open just before its workload exists, e.g. after Run now. */
const CREATION_MS = 30_000;

const matchUid =
  ({ uid }: KnownWorkload) =>
  (changed: string) =>
    changed === uid;

/** Steps store their files before their run ends. Some stores list them a little later. */
const LATE_FILES_MS = 60_000;

/**
 * When an attempt's artifacts are final, so that polling can stop. Each
 * listing costs S3 requests. Undefined while it runs.
 */
export function getFilesFinalAt(
  { attempts, finishedAt }: Pick<WorkloadDetail, 'attempts' | 'finishedAt'>,
  attempt: number,
): number | undefined {
  const summary = attempts.find(each => each.attempt === attempt);
  const end = summary ? summary.finishedAt : finishedAt;
  return end === undefined ? undefined : Date.parse(end) + LATE_FILES_MS;
}

/** One workload, live. Without `attempt`, the current one. */
export function useWorkload(
  ref: WorkloadRef,
  attempt?: number,
  poll?: PollTurn,
) {
  const { cluster, namespace, name } = ref;
  // Normalize the key, so that the page and its components share one query.
  const uid = attempt === undefined ? getUidParam(ref) : ref.uid;
  const opened = useMemo(() => ({ name, at: Date.now() }), [name]);
  return useLiveQuery(
    ['workload', cluster, namespace, name, uid, attempt],
    (api, options) =>
      api.getWorkload(
        { cluster, namespace, name, uid },
        { attempt, ...options },
      ),
    {
      // The backend also signals the uid of an archived workload when a new one gets its name.
      isAffectedBy: (changed, seen) =>
        seen ? seen.uid === changed : Date.now() - opened.at < CREATION_MS,
      poll,
      isWaiting,
    },
  );
}

/** The workload that a page is about. While a gate waits, that has the page's main poll. */
export function usePageWorkload(ref: WorkloadRef) {
  const workload = useWorkload(ref).data;
  const isAtGate = workload?.gateHistory.some(
    ({ state }) => state === 'Waiting',
  );
  // In case a signal was lost.
  useInvalidateOnChange(
    workload && `${workload.attempt} ${workload.phase}`,
    'attempt',
    'events',
    'gate',
  );
  return useWorkload(ref, undefined, isAtGate ? 'rest' : 'main');
}

/** The workload as one of its attempts ran it: its spec, its gates, and how it ended. */
export function useWorkloadAtAttempt(
  workload: WorkloadDetail,
  attempt: number,
) {
  const isCurrent = attempt === workload.attempt;
  return useWorkload(workload, isCurrent ? undefined : attempt);
}

const GRAPH_FRESH_MS = 15_000;

/** The steps of one attempt, live. */
export function useAttempt(
  ref: KnownWorkload,
  attempt: number,
  options?: { enabled: boolean },
) {
  return useLiveQuery(
    ['attempt', ref.uid, attempt],
    (api, request) => api.getAttempt(ref, attempt, request),
    // Signals and polls keep it current, so a dialog or a tab that opens needn't load a large graph again.
    {
      ...options,
      isAffectedBy: matchUid(ref),
      isWaiting,
      staleTime: GRAPH_FRESH_MS,
    },
  );
}

/** What Kubernetes and Argo reported about one attempt, live. No signal announces an event, so it polls often while steps run. */
export function useEvents(workload: WorkloadDetail, attempt: number) {
  const isRunning = attempt === workload.attempt && isWaiting(workload, true);
  return useLiveQuery(
    ['events', workload.uid, attempt],
    (api, options) => api.listEvents(workload, attempt, options),
    { isAffectedBy: matchUid(workload), poll: isRunning ? 'often' : 'rest' },
  );
}

/** What the steps of one attempt have done, live. */
export function useResults(workload: WorkloadDetail, attempt: number) {
  return useLiveQuery(
    ['results', workload.uid, attempt],
    (api, options) => api.listResults(workload, attempt, options),
    {
      isAffectedBy: matchUid(workload),
      finalAt: getFilesFinalAt(workload, attempt),
    },
  );
}
