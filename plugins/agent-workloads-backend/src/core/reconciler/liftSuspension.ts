import {
  ConflictError,
  ForwardedError,
  stringifyError,
} from '@backstage/errors';
import type { Run } from '../domain/run/Run';
import { buildEndPatch } from '../domain/run/start/buildEndPatch';
import {
  isAwaitingStart,
  readSuspension,
  toOutcomePatch,
} from '../domain/run/start/suspension';
import { toKubeTimestamp } from '../domain/time';
import type {
  EffectProblem,
  ObservedWorkload,
} from '../domain/workload/observed';
import { admitWrite } from './admitWrite';
import { deleteEndedPods } from './deleteEndedPods';
import type { ReconcilerPorts } from './ports';

/** Lets a run that the backend suspended start its steps. `message` is the sealed outcome of its start gate, if it has one. */
export async function startSuspendedRun(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  message?: string,
): Promise<EffectProblem | undefined> {
  const { run, suspension } = observed;
  if (!run) return undefined;
  const { notBefore = '' } = suspension?.retry ?? {};
  if (observed.now < new Date(notBefore))
    return waitForPods(
      `The retry starts at ${notBefore}. Until then, Argo could kill a new pod in place of the one that it interrupted`,
    );
  const problem =
    (suspension?.retry &&
      ((await admitWrite(ports, observed, 'start')) ??
        (await deleteReplacedPods(ports, run)))) ??
    (await admitWrite(ports, observed, 'resume'));
  if (problem) return problem;
  const at = toKubeTimestamp(ports.clock.now());
  await ports.store.patchWorkflow(run, [
    {
      op: 'test',
      path: '/metadata/resourceVersion',
      value: run.resourceVersion,
    },
    toOutcomePatch({ at, message }),
    // With false, Argo would no longer check templateReferencing: Secure.
    { op: 'remove', path: '/spec/suspend' },
    // Argo counts the run's deadline from here.
    ...(run.startedAt
      ? [{ op: 'add', path: '/status/startedAt', value: at }]
      : []),
  ]);
  return undefined;
}

/** Ends a run at its start gate. Unlike an approval, that is right for any version of the attempt. */
export async function rejectSuspendedRun(
  { store }: ReconcilerPorts,
  { run, attempt, now }: ObservedWorkload,
  message: string,
): Promise<undefined> {
  const live = run && (await store.readWorkflow(run));
  if (!live || live.metadata.uid !== run.uid) return;
  if (!isAwaitingStart(live) || readSuspension(live)?.attempt !== attempt)
    throw new ConflictError(
      `Workflow ${run.name} no longer waits at its start gate`,
    );
  const at = toKubeTimestamp(now);
  await store.patchWorkflow(run, buildEndPatch(live, at, { at, message }));
}

async function deleteReplacedPods(
  { store }: ReconcilerPorts,
  run: Run,
): Promise<EffectProblem | undefined> {
  try {
    const remaining = await deleteEndedPods(store, run, run.nodes);
    return (
      remaining &&
      waitForPods(
        remaining.hasEnded
          ? `The retry starts when Kubernetes has removed the pod ${remaining.name}`
          : `The retry starts when the pod ${remaining.name} of the failed attempt has ended. If it doesn't end, delete it with kubectl`,
      )
    );
  } catch (error) {
    if (!(error instanceof ForwardedError)) throw error;
    return waitForPods(
      `The retry can't start, because the failed pods can't be deleted: ${stringifyError(
        error,
      )}`,
    );
  }
}

function waitForPods(message: string): EffectProblem {
  return {
    code: 'PodsNotDeleted',
    field: '',
    message,
    isHold: true,
    needsRetry: true,
  };
}
