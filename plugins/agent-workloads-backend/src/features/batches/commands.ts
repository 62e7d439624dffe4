import { ConflictError, InputError, NotAllowedError } from '@backstage/errors';
import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { runWorkloadAgain } from '../../core/api/control/runWorkloadAgain';
import { stopWorkload } from '../../core/api/control/stopWorkload';
import { launchWorkload } from '../../core/api/launch/launchWorkload';
import { FALLBACK_GATE_SECONDS } from '../../core/domain/pipeline/gateSeconds';
import { normalizeTargetRef } from '../../core/domain/pipeline/target';
import { getErrorMessage, truncate } from '../../core/domain/text';
import { computeSpecDigest } from '../../core/domain/workload/spec';
import { mapLimited } from '../../core/storage/runFiles/mapLimited';
import { hasEnded } from '../pullRequests';
import {
  readVisibleBatch,
  type VisibleBatch,
  type VisibleTarget,
} from './access';
import type { TargetStatus } from './BatchReader';
import type { BatchRecord, TargetRecord } from './BatchStore';
import { findRunRefusal } from './findRunRefusal';
import { isUnfinished } from './getRunState';
import type { UserContext } from './queries';
import { recordReadAccess } from './relatedWorkloads';

type TargetChange = Partial<TargetRecord>;

const WRITE_CONCURRENCY = 8;
const MAX_ERROR_LENGTH = 1024;

// Launches, retries and stops the targets of a batch. Each of these needs the caller's own permission.

export async function controlBatch(
  context: UserContext,
  id: string,
  action: string,
): Promise<void> {
  const visible = await readVisibleBatch(context, id);
  if (action === 'stop') return stopTargets(context, visible);
  const states = action === 'launch' ? ['NotLaunched'] : ['Failed', 'Refused'];
  const targets = visible.targets.filter(
    ({ state, target, tracked }) =>
      states.includes(state) &&
      !target.continuedIn &&
      !hasEnded(tracked?.pullRequest.state),
  );
  return startTargets(
    context,
    visible.batch,
    keepPermitted(visible, targets, 'run'),
  );
}

/** Starts a run for each of these targets, unless it has one. */
export async function runTargets(
  context: UserContext,
  id: string,
  entityRefs: readonly string[],
): Promise<void> {
  const visible = await readVisibleBatch(context, id);
  const refs = new Set(entityRefs.map(ref => normalizeTargetRef(ref) ?? ref));
  const named = [...refs].map(ref => {
    const found = visible.targets.find(one => one.target.entityRef === ref);
    if (found) return found;
    throw new InputError(
      `The batch has no target ${ref}, or you don't have permission to view it`,
    );
  });
  const targets = keepPermitted(visible, named, 'run').filter(
    ({ state }) => !isUnfinished(state),
  );
  await applyToTargets(
    context,
    visible.batch,
    targets.filter(findRunRefusal),
    async status =>
      toErrorChange(
        status,
        new Error(`It wasn't run again, because ${findRunRefusal(status)}`),
      ),
  );
  await startTargets(
    context,
    visible.batch,
    targets.filter(status => !findRunRefusal(status)),
  );
}

/** The creator learns of a missing permission from the target's message. Others must not be able to leave such messages. */
function keepPermitted(
  { isCreator }: VisibleBatch,
  targets: VisibleTarget[],
  action: 'run' | 'stop',
): VisibleTarget[] {
  const permitted = targets.filter(({ may }) => isCreator || may[action]);
  if (targets.length > 0 && permitted.length === 0)
    throw new NotAllowedError(
      targets[0]?.findRefusal(action) ?? 'Only users can control a batch',
    );
  return permitted;
}

/** Runs the targets' workloads again, or launches new ones where there are none. */
export async function startTargets(
  context: UserContext,
  batch: BatchRecord,
  targets: readonly TargetStatus[],
): Promise<void> {
  const { reader, credentials } = context;
  await assertSamePipeline(context, batch);
  await recordReadAccess(context, batch, targets);
  // Otherwise the queue wouldn't know the new workloads until their uids are recorded.
  const launchingBy = credentials.principal.userEntityRef;
  const launching = new Map(
    targets
      .filter(({ target }) => !reader.findLive(batch, target))
      .map(({ target }) => [
        target.entityRef,
        { launchingBy, stoppedAttempt: undefined },
      ]),
  );
  if (launching.size > 0) await reader.store.update(batch, launching);
  const launch = { ...batch.launch, owner: await chooseOwner(context, batch) };
  await applyToTargets(context, batch, targets, status =>
    launching.has(status.target.entityRef)
      ? launchTarget(context, { ...batch, launch }, status.target)
      : rerunTarget(context, batch, status),
  );
  await withdrawReplaced(context, (await reader.store.get(batch.id)) ?? batch);
}

/**
 * Leaves each target that this batch has launched to the newest related batch that has launched it, which can be a
 * simultaneous copy. It works from what exists, so the next call finishes what a crash has interrupted.
 */
async function withdrawReplaced(
  context: UserContext,
  batch: BatchRecord,
): Promise<void> {
  const { reader } = context;
  const launched = reader.listLaunched(batch);
  const replaced = new Map<string, TargetChange>();
  for await (const related of reader.store.listRelated(batch)) {
    if (related.targets.some(({ entityRef }) => replaced.has(entityRef))) {
      await reader.store.update(related, replaced);
      await stopPermitted(context, related.id, new Set(replaced.keys()));
    }
    for (const [entityRef, uid] of reader.listLaunched(related))
      if (launched.has(entityRef) && !replaced.has(entityRef))
        replaced.set(entityRef, { continuedIn: related.id, otherUids: [uid] });
  }
}

/** A run that the caller may not stop continues, and its gate says that it was replaced. */
async function stopPermitted(
  context: UserContext,
  id: string,
  entityRefs: ReadonlySet<string>,
): Promise<void> {
  const visible = await readVisibleBatch(context, id).catch(error => {
    if (error.name !== 'NotFoundError') throw error;
  });
  if (!visible) return;
  const targets = visible.targets.filter(
    ({ may, target }) => may.stop && entityRefs.has(target.entityRef),
  );
  await stopTargets(context, { ...visible, targets });
}

/** A later pipeline of the same name isn't the one that the batch's creator chose. */
async function assertSamePipeline(
  { clusters, retiredPipelines }: UserContext,
  { createdAt, launch: { cluster, namespace, pipeline } }: BatchRecord,
): Promise<void> {
  const store = clusters.get(cluster);
  if (!store || pipeline.kind === 'ClusterWorkflowTemplate') return;
  const retired = await retiredPipelines.get({
    clusterUid: store.clusterUid,
    namespace,
    pipeline: pipeline.name,
  });
  if (retired && createdAt < retired.retiredAt)
    throw new ConflictError(
      `The pipeline ${pipeline.name} was removed after this batch was created. Create a new batch`,
    );
}

/** Nobody can launch in the name of another team, so a colleague from outside it owns what they launch. */
async function chooseOwner(
  { credentials, userInfo }: UserContext,
  { createdBy, launch: { owner } }: BatchRecord,
): Promise<string | undefined> {
  if (credentials.principal.userEntityRef === createdBy) return owner;
  const { ownershipEntityRefs } = await userInfo.getUserInfo(credentials);
  return ownershipEntityRefs.find(
    ref => ref.toLowerCase() === owner?.toLowerCase(),
  );
}

async function launchTarget(
  context: UserContext,
  { id, firstBatch, launch, targetParameter }: BatchRecord,
  { entityRef, name, uid }: TargetRecord,
): Promise<TargetChange> {
  const parameters = { ...launch.parameters, [targetParameter]: entityRef };
  const { workload, person } = await launchWorkload(
    context,
    { fallbackGateSeconds: FALLBACK_GATE_SECONDS, ...launch, name, parameters },
    [id, entityRef, uid].filter(Boolean).join(' '),
    {
      [LABELS.batch]: id,
      ...(firstBatch && { [LABELS.firstBatch]: firstBatch }),
    },
  );
  return {
    ...markRequested(context, 1),
    ...(uid && { otherUids: [uid] }),
    uid: workload.metadata.uid,
    launchedBy: person?.userEntityRef,
    launchingBy: undefined,
  };
}

async function rerunTarget(
  context: UserContext,
  batch: BatchRecord,
  { target, attempt }: TargetStatus,
): Promise<TargetChange> {
  const live = context.reader.findLive(batch, target);
  const problem = live
    ? context.reader.findSpecProblem(batch, target)
    : 'somebody changed the run';
  // Otherwise the caller would become the requester of a spec that they never saw.
  if (!live || problem)
    throw new ConflictError(
      `Can't retry, because ${problem}. Review it, and run it again from its page`,
    );
  const specDigest = computeSpecDigest(live.stored.spec);
  const ref = { ...live.resource, uid: live.uid };
  await runWorkloadAgain(context, ref, { attempt, specDigest });
  return markRequested(context, attempt + 1);
}

async function stopTargets(
  context: UserContext,
  visible: VisibleBatch,
): Promise<void> {
  const { reader } = context;
  const { batch } = visible;
  const { cluster, namespace } = batch.launch;
  const active = visible.targets.filter(
    ({ state, run, target }) =>
      isUnfinished(state) ||
      // It starts by itself once its problem is fixed, or an earlier stop didn't reach it.
      (run?.state === 'Pending' && !run.stopping) ||
      (state === 'Unknown' && target.uid && reader.findCacheProblem(batch)),
  );
  const targets = keepPermitted(visible, active, 'stop');
  if (targets.length === 0) return;
  // Closes the queue first. Otherwise each run that ends would make room for a queued one.
  const closed = targets
    .filter(({ may }) => may.stop)
    .map(
      ({ target, attempt }) =>
        [target.entityRef, { stoppedAttempt: attempt }] as const,
    );
  await reader.store.update(batch, new Map(closed));
  await applyToTargets(context, batch, targets, async status => {
    const { name, uid = status.run?.uid } = status.target;
    const request = { attempt: status.attempt, strategy: 'Stop' } as const;
    try {
      await stopWorkload(context, { cluster, namespace, name, uid }, request);
      return {};
    } catch (error) {
      // If the queue holds it, it is as good as stopped.
      const isHeld = status.state === 'Queued' && status.may.stop;
      const state = isHeld ? 'Stopped' : status.state;
      return toErrorChange({ ...status, state }, error);
    }
  });
}

/** An error of one target is recorded for it, and doesn't affect the others. */
async function applyToTargets<T extends TargetStatus>(
  context: UserContext,
  batch: BatchRecord,
  targets: readonly T[],
  act: (status: T) => Promise<TargetChange>,
): Promise<void> {
  const changes = new Map<string, TargetChange>();
  await mapLimited(targets, WRITE_CONCURRENCY, async status => {
    const change = await act(status).catch(error =>
      toErrorChange(status, error),
    );
    changes.set(status.target.entityRef, { error: undefined, ...change });
  });
  await context.reader.store.update(batch, changes);
}

function markRequested(context: UserContext, attempt: number): TargetChange {
  const at = context.clock.now().toISOString();
  return { requested: { attempt, at } };
}

function toErrorChange(
  { attempt, state }: TargetStatus,
  error: unknown,
): TargetChange {
  const message = truncate(getErrorMessage(error), MAX_ERROR_LENGTH);
  return { error: { attempt, state, message } };
}
