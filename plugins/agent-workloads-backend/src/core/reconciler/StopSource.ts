import { ConflictError } from '@backstage/errors';
import { canonicalJson } from '../domain/digest';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { StopRegistry } from '../kube/StopRegistry';
import { type Stoppable, toStopTarget } from '../domain/workload/storedStops';

/** An emergency stop refuses something. */
export class StoppedError extends ConflictError {}

export async function assertNotStopped(
  stops: StopRegistry,
  cluster: string,
  workload: Stoppable,
): Promise<void> {
  const state = await stops.read(toStopTarget(cluster, workload));
  if (state.blocker) throw new StoppedError(state.blocker);
}

/** A reconcile plans with cached stops. This makes it start over before it does something final with outdated ones. */
export async function assertStopsCurrent(
  source: StopRegistry,
  { cluster, workload, spec, stops }: ObservedWorkload,
): Promise<void> {
  const live = await source.read(toStopTarget(cluster, { ...workload, spec }));
  if (canonicalJson(live) !== canonicalJson(stops))
    throw new ConflictError('The emergency stops have changed');
}
