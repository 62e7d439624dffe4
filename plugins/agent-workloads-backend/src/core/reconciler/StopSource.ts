import type { AgentWorkloadSpec } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import { canonicalJson } from '../domain/digest';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { StopState } from '../domain/workload/stop';

export interface StopTarget {
  cluster: string;
  namespace: string;
  pipeline: string;
}

/** Tells which emergency stops cover a pipeline. Both methods reject if the cluster doesn't answer. */
export interface StopSource {
  /** Can be a few seconds old. */
  getCached(target: StopTarget): Promise<StopState>;
  /** Has every stop that was stored before this call. */
  read(target: StopTarget): Promise<StopState>;
}

/** An emergency stop refuses something. */
export class StoppedError extends ConflictError {}

interface Stoppable {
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

export async function assertNotStopped(
  stops: StopSource | undefined,
  cluster: string,
  workload: Stoppable,
): Promise<void> {
  const state = await stops?.read(toStopTarget(cluster, workload));
  if (state?.blocker) throw new StoppedError(state.blocker);
}

/** A reconcile plans with cached stops. This makes it start over before it does something final with outdated ones. */
export async function assertStopsCurrent(
  source: StopSource | undefined,
  { cluster, workload, spec, stops }: ObservedWorkload,
): Promise<void> {
  const live = await source?.read(toStopTarget(cluster, { ...workload, spec }));
  if (live && canonicalJson(live) !== canonicalJson(stops))
    throw new ConflictError('The emergency stops have changed');
}
