import type { Workflow } from '../domain/argo/types';
import { hasErrorName } from '../runtime/hasErrorName';
import type { ClusterStore, ObjectRef } from './ClusterStore';
import {
  isAwaitingStart,
  toOutcomePatch,
  type StartOutcome,
} from '../domain/run/start/suspension';

/** Ends a run early. Returns false if there was nothing to do. */
export async function stopWorkflow(
  store: Pick<ClusterStore, 'readWorkflow' | 'patchWorkflow'>,
  run: ObjectRef & { uid: string },
  strategy: 'Stop' | 'Terminate',
): Promise<boolean> {
  const ref = { namespace: run.namespace, name: run.name };
  const live = await store.readWorkflow(ref);
  if (!live || live.metadata.uid !== run.uid) return false;
  // A Stop must not replace the Terminate that ended a run before its start.
  if (
    ['Terminate', strategy].includes(live.spec.shutdown ?? '') &&
    !live.spec.suspend
  )
    return false;
  try {
    await store.patchWorkflow(ref, [
      { op: 'test', path: '/metadata/uid', value: live.metadata.uid },
      ...buildShutdownPatch(live, strategy),
    ]);
    return true;
  } catch (error) {
    if (hasErrorName(error, 'NotFoundError')) return false;
    throw error;
  }
}

/** The changes that end a run. Argo ignores a shutdown while the whole run is suspended. */
export function buildShutdownPatch(
  workflow: Workflow,
  strategy: string,
  outcome: StartOutcome = {},
): object[] {
  const isWaiting = isAwaitingStart(workflow);
  return [
    // Stop would run the exit handler of a run that nobody has let start.
    {
      op: 'add',
      path: '/spec/shutdown',
      value: isWaiting ? 'Terminate' : strategy,
    },
    // Argo gives a terminated retry the results of its old pods, as if somebody had resumed it.
    ...(isWaiting ? [toOutcomePatch(outcome)] : []),
    ...(workflow.spec.suspend === undefined
      ? []
      : [{ op: 'remove', path: '/spec/suspend' }]),
  ];
}
