import type {
  EmergencyStop,
  AgentWorkloadSpec,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

export type StoredStop = Pick<
  EmergencyStop,
  | 'id'
  | 'scope'
  | 'reason'
  | 'by'
  | 'at'
  | 'owner'
  | 'releasedBy'
  | 'releasedAt'
>;

export interface StopTarget {
  cluster: string;
  namespace: string;
  pipeline: string;
}

export interface Stoppable {
  metadata: { namespace: string };
  spec: Pick<AgentWorkloadSpec, 'orchestration'>;
}

export function toStopTarget(
  cluster: string,
  { metadata: { namespace }, spec }: Stoppable,
): StopTarget {
  const pipeline = spec.orchestration.workflowTemplateRef.name;
  return { cluster, namespace, pipeline };
}

/** Deadlines and approvals depend on the released stops, but Kubernetes limits the size of annotations. */
const MAX_RELEASED = 50;

export function covers(
  { scope }: Pick<StoredStop, 'scope'>,
  target: Partial<StopTarget>,
): boolean {
  return (['cluster', 'namespace', 'pipeline'] as const).every(
    key => scope[key] === undefined || scope[key] === target[key],
  );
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
  target: StopTarget,
  approvedAt: string,
): boolean {
  const later = stops.filter(
    ({ releasedAt = '' }) => Date.parse(releasedAt) > Date.parse(approvedAt),
  );
  return (
    later.length >= MAX_RELEASED || later.some(stop => covers(stop, target))
  );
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
