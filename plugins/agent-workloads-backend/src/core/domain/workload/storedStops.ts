import type {
  AgentWorkload,
  AgentWorkloadSpec,
  EmergencyStop,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../argo/types';

export interface StoredStop extends Pick<
  EmergencyStop,
  | 'id'
  | 'scope'
  | 'reason'
  | 'by'
  | 'at'
  | 'owner'
  | 'releasedBy'
  | 'releasedAt'
> {
  /** Identifies the scope's cluster after a rename. */
  clusterUid?: string;
  /** The name that the cluster had when it was stopped. History still has it. */
  formerCluster?: string;
}

/** A run, or a launch of a pipeline. Its workload or its Workflow says which other templates it may call. */
export interface StopTarget {
  cluster: string;
  namespace: string;
  pipeline: string;
  workload?: Stoppable;
  workflow?: Pick<Workflow, 'spec' | 'status'>;
}

export interface Stoppable extends Pick<AgentWorkload, 'status'> {
  metadata: { namespace: string };
  spec: Pick<AgentWorkloadSpec, 'orchestration'>;
}

/** The templates that a target may call. */
export interface TargetCalls {
  names: readonly string[];
  /** Why it may also call any other. */
  doubt?: string;
}

export function toStopTarget(cluster: string, workload: Stoppable): StopTarget {
  const { metadata, spec } = workload;
  const pipeline = spec.orchestration.workflowTemplateRef.name;
  return { cluster, namespace: metadata.namespace, pipeline, workload };
}

/** Deadlines and approvals depend on the released stops, but Kubernetes limits the size of annotations. */
const MAX_RELEASED = 50;

/** A stop of a pipeline also covers the runs that may call it. */
export function covers(
  { scope, formerCluster }: StoredStop,
  target: StopTarget,
  listCalls: () => TargetCalls,
): boolean {
  const { cluster = target.cluster, namespace = target.namespace } = scope;
  if (![cluster, formerCluster].includes(target.cluster)) return false;
  if (namespace !== target.namespace) return false;
  if (scope.pipeline === undefined || scope.pipeline === target.pipeline)
    return true;
  const { names, doubt } = listCalls();
  return doubt !== undefined || names.includes(scope.pipeline);
}

/** Gives a stop today's name of its cluster. `uids` has the configured clusters, and the UIDs of those that have answered. */
export function followCluster(
  stop: StoredStop,
  uids: ReadonlyMap<string, string | undefined>,
): StoredStop {
  const { scope, clusterUid } = stop;
  if (!scope.cluster || !clusterUid || uids.get(scope.cluster) === clusterUid)
    return stop;
  const [cluster] = [...uids].find(([, uid]) => uid === clusterUid) ?? [];
  if (!cluster) return stop;
  // Another cluster may have taken over the name.
  const formerCluster = uids.has(scope.cluster) ? undefined : scope.cluster;
  return {
    ...stop,
    scope: { ...scope, cluster },
    ...(formerCluster && { formerCluster }),
  };
}

/** Joins copies of the stops, oldest first. A release wins, so the order of the copies doesn't matter. */
export function mergeStops(all: readonly StoredStop[]): StoredStop[] {
  const byRelease = [...all].sort((a, b) =>
    (a.releasedAt ?? '').localeCompare(b.releasedAt ?? ''),
  );
  const stops = [...new Map(byRelease.map(stop => [stop.id, stop])).values()];
  const released = stops
    .filter(stop => stop.releasedAt)
    .sort((a, b) => `${a.releasedAt}`.localeCompare(`${b.releasedAt}`))
    .slice(-MAX_RELEASED);
  return [...released, ...stops.filter(stop => !stop.releasedAt)].sort((a, b) =>
    `${a.at}${a.id}`.localeCompare(`${b.at}${b.id}`),
  );
}

/** True if a stop of the target was released after this time, or if the stops of that time are no longer stored. */
export function mayHaveHeld(
  stops: readonly StoredStop[],
  coversTarget: (stop: StoredStop) => boolean,
  approvedAt: string,
): boolean {
  const later = stops.filter(
    ({ releasedAt = '' }) => Date.parse(releasedAt) > Date.parse(approvedAt),
  );
  return later.length >= MAX_RELEASED || later.some(coversTarget);
}

/** Begins the message of a run that an emergency stop ended. */
export const EMERGENCY_STOP_PREFIX = 'Emergency stop: ';

export function describeStop({ scope, by, reason }: StoredStop): string {
  const namespace = `the namespace ${scope.namespace}`;
  const what = scope.pipeline
    ? `the pipeline ${scope.pipeline} in ${namespace}`
    : namespace;
  return `${EMERGENCY_STOP_PREFIX}${by} stopped ${
    scope.namespace ? what : 'all runs'
  } (“${reason}”)`;
}

/** Says why a stop of another pipeline covers a target. Empty for its own pipeline, and for a wider stop. */
export function describeCall(
  { scope: { pipeline } }: StoredStop,
  target: StopTarget,
  listCalls: () => TargetCalls,
): string {
  if (pipeline === undefined || pipeline === target.pipeline) return '';
  const { names, doubt } = listCalls();
  return names.includes(pipeline)
    ? `. ${target.pipeline} calls that pipeline`
    : `. ${target.pipeline} may call that pipeline, because ${doubt}`;
}
