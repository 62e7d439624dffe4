import type { Workflow } from '../domain/argo/types';
import { hasErrorName } from '../runtime/hasErrorName';
import type { ClusterStore, ObjectRef } from './ClusterStore';
import { buildEndPatch } from '../domain/run/start/buildEndPatch';
import { isHeldBeforeStart } from '../domain/run/start/suspension';
import { toKubeTimestamp } from '../domain/time';

/** Ends a run early. With `ownerUid`, only while that object owns it. Returns false if there was nothing to do. */
export async function stopWorkflow(
  store: Pick<ClusterStore, 'readWorkflow' | 'patchWorkflow'>,
  run: ObjectRef & { uid: string; ownerUid?: string },
  strategy: 'Stop' | 'Terminate',
  now: Date,
): Promise<boolean> {
  const ref = { namespace: run.namespace, name: run.name };
  const live = await store.readWorkflow(ref);
  if (!live || live.metadata.uid !== run.uid) return false;
  const owners = live.metadata.ownerReferences ?? [];
  if (run.ownerUid && !owners.some(({ uid }) => uid === run.ownerUid))
    return false;
  const isHeld = isHeldBeforeStart(live);
  // A Stop must not replace a Terminate.
  const isStopping =
    ['Terminate', strategy].includes(live.spec.shutdown ?? '') &&
    !live.spec.suspend;
  if (isHeld ? live.status?.finishedAt : isStopping) return false;
  try {
    await store.patchWorkflow(
      ref,
      [
        { op: 'test', path: '/metadata/uid', value: live.metadata.uid },
        ...(isHeld
          ? buildEndPatch(live, toKubeTimestamp(now))
          : buildShutdownPatch(live, strategy)),
      ],
      { isStop: true },
    );
    return true;
  } catch (error) {
    if (hasErrorName(error, 'NotFoundError')) return false;
    throw error;
  }
}

/**
 * The changes that make Argo end a run. It ignores a shutdown while the whole run is suspended. A run that may not start
 * stays suspended all the same, until the controller ends it with `stopWorkflow`.
 */
export function buildShutdownPatch(
  workflow: Workflow,
  strategy: string,
): object[] {
  const shutdown = { op: 'add', path: '/spec/shutdown', value: strategy };
  if (workflow.spec.suspend === undefined || isHeldBeforeStart(workflow))
    return [shutdown];
  return [
    // A later version may be suspended for a retry.
    {
      op: 'test',
      path: '/metadata/resourceVersion',
      value: workflow.metadata.resourceVersion,
    },
    shutdown,
    { op: 'remove', path: '/spec/suspend' },
  ];
}
